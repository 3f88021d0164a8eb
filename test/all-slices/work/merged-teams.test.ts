/** When both accounts of a person are in teams, merging them changes no team's dates more than leaving a team would. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { adding } from "#app/releases/term/add-work.ts";
import { addCourse } from "#app/releases/term/course.ts";
import { doing } from "#app/releases/term/do-work.ts";
import { day, type Student } from "#app/releases/term/term.ts";
import { merge, putInSection } from "./deadline-steps.ts";
import { agreedStates, ask, termFor } from "./pages.ts";

/** A course whose teams have a project. It's due on day 2 for the morning section, on day 6 for the evening, and otherwise on `dueDay`. */
async function courseWithProject(t: TestContext, teams: Student[][], dueDay: number) {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams });
  const { sectionId: morning } = await ask(course, "grace", "courses.createSection", { name: "Morning" });
  const { sectionId: evening } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const assignees = [
    { kind: "section", id: morning, dueAt: day(2) },
    { kind: "section", id: evening, dueAt: day(6) },
  ];
  await adding(course).assignment("Project", {
    dueAt: day(dueDay),
    groupSetId: course.groupSetId,
    assignTo: { everyoneElse: true, assignees },
  });
  return { term, course, morning, evening };
}

const twoTeams: Student[][] = [
  ["ada", "ben"],
  ["cleo", "eli"],
];

for (const [inEvening, whose] of [
  ["eli", "its own"],
  ["cleo", "a teammate's"],
] as const)
  test(`a late submission stays late when a member's other account had ${whose} later dates in another team`, async (t) => {
    const { term, course, evening } = await courseWithProject(t, twoTeams, 2);
    await putInSection(course, inEvening, evening);
    await course.enroll("dev");
    await term.skipTo(day(5));
    for (const who of ["ada", "eli"] as const) await doing(course).submit(who, "Project");
    for (const from of ["eli", "dev"] as const) {
      await merge(course, from, "ada");
      assert.deepEqual(await agreedStates(course, "ben"), { Project: "late" }, from);
      assert.deepEqual(await agreedStates(course, "cleo"), { Project: "submitted" }, from);
    }
  });

test("someone who leaves their team after a merge still sees the date that they submitted by", async (t) => {
  const { term, course, morning, evening } = await courseWithProject(t, [["ada", "ben"]], 3);
  await putInSection(course, "ada", morning);
  await putInSection(course, "ben", evening);
  await course.enroll("eli");
  await term.skipTo(day(4));
  await doing(course).submit("ada", "Project");
  await merge(course, "eli", "ada");
  const personId = term.person("ada").id;
  await term.teach("courses.setGroupOfPerson", { groupSetId: course.groupSetId, personId, groupId: null });
  const { items } = await ask(course, "ada", "activities.listActivities", { limit: 10 });
  assert.deepEqual(
    items.map(({ dueAt }) => dueAt),
    [day(6)],
  );
});

test("removing the duplicate's section before any deadline removes its dates from the team", async (t) => {
  const { term, course, morning, evening } = await courseWithProject(t, [["ada", "ben", "eli"]], 3);
  for (const who of ["ada", "ben"] as const) await putInSection(course, who, morning);
  await putInSection(course, "eli", evening);
  await merge(course, "eli", "ada");
  await putInSection(course, "ada", morning);
  await term.skipTo(day(5));
  await doing(course).submit("ben", "Project");
  assert.deepEqual(await agreedStates(course, "ben"), { Project: "late" });
});

test("dates that a duplicate had long before don't follow the person into another team", async (t) => {
  const { term, course, morning } = await courseWithProject(t, [["ada", "ben", "eli"], ["cleo"]], 9);
  for (const who of ["ada", "ben", "cleo"] as const) await putInSection(course, who, morning);
  await merge(course, "eli", "ada");
  await term.skipTo(day(5));
  await doing(course).submit("cleo", "Project");
  await course.putInTeam("ada", 1);
  assert.deepEqual(await agreedStates(course, "cleo"), { Project: "late" });
});

test("a duplicate that joins a team after its deadline gives the others no more time", async (t) => {
  const { term, course, morning } = await courseWithProject(t, [["ada", "ben"]], 9);
  for (const who of ["ada", "ben"] as const) await putInSection(course, who, morning);
  await term.skipTo(day(3));
  await course.enroll("eli");
  await course.putInTeam("eli", 0);
  await merge(course, "ada", "eli");
  assert.deepEqual(await agreedStates(course, "ben"), { Project: "missing" });
});

test("an earlier date that one account has by name doesn't replace the other's for their team", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "eli"]] });
  const assignees = [{ kind: "student", id: term.person("eli").id, dueAt: day(4) }];
  await adding(course).assignment("Project", {
    dueAt: day(8),
    groupSetId: course.groupSetId,
    assignTo: { everyoneElse: true, assignees },
  });
  await merge(course, "eli", "ada");
  await term.skipTo(day(5));
  assert.deepEqual(await agreedStates(course, "ada"), { Project: "to_do" });
});
