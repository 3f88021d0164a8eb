/** Whether work is missing depends on the deadline that a student had at the time, whatever changes later. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { adding } from "#app/releases/term/add-work.ts";
import { addCourse } from "#app/releases/term/course.ts";
import { day, type Student } from "#app/releases/term/term.ts";
import { missedBy, putInSection } from "./deadline-steps.ts";
import { ask, termFor } from "./pages.ts";

test("students who have left a team keep the deadline that it had when they left", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"], ["cleo"]] });
  const { courseId, groupSetId, idOf } = course;
  const extend = (title: string, dueDay: number) =>
    term.teach<{ extensionId: string }>("activities.setExtension", {
      courseId,
      activityId: idOf(title),
      groupId: course.teamId(0),
      dueAt: day(dueDay),
    });
  for (const title of ["New", "Longer", "Again"])
    await adding(course).assignment(title, { dueAt: day(1), groupSetId });
  await extend("Longer", 2);
  const { extensionId } = await extend("Again", 5);
  await term.skipTo(day(3));
  await course.putInTeam("ada", 1);
  await term.teach("courses.setGroupOfPerson", {
    groupSetId,
    personId: term.person("ben").id,
    groupId: null,
  });
  await term.skipTo(day(4));
  await term.teach("activities.removeExtension", { extensionId });
  for (const title of ["New", "Longer", "Again"]) await extend(title, 5);
  await term.skipTo(day(6));
  for (const who of ["ada", "ben"] as const)
    assert.deepEqual(await missedBy(course, who), ["Longer", "New"], who);
});

test("a section's date that arrives after it has passed neither gives a zero nor takes one away", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"], ["cleo"]] });
  const { groupSetId } = course;
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const takeOutOfTeam = (who: Student) =>
    term.teach("courses.setGroupOfPerson", { groupSetId, personId: term.person(who).id, groupId: null });
  const assignTo = { everyoneElse: true, assignees: [{ kind: "section", id: sectionId, dueAt: day(6) }] };
  await adding(course).assignment("Project", { dueAt: day(2), groupSetId, assignTo });
  await adding(course).assignment("Essay", { dueAt: day(2), assignTo });
  await putInSection(course, "cleo", sectionId);
  await takeOutOfTeam("ben");
  await course.remove("ben");
  await term.skipTo(day(3));
  await course.restore("ben");
  await course.putInTeam("ben", 0);
  await takeOutOfTeam("ada");
  await term.skipTo(day(8));
  const changes = {
    nothing: async () => {},
    "Cleo joins the team": () => course.putInTeam("cleo", 0),
    "Ben joins the section": () => putInSection(course, "ben", sectionId),
    "Ada joins the section": () => putInSection(course, "ada", sectionId),
  };
  for (const [about, change] of Object.entries(changes)) {
    await change();
    assert.deepEqual(await missedBy(course, "ada"), ["Essay", "Project"], about);
    assert.deepEqual(await missedBy(course, "ben"), [], about);
    assert.deepEqual(await missedBy(course, "cleo"), ["Essay", "Project"], about);
  }
});

test("someone who joins an empty team after their section's deadline gets no zero when another member joins", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [[]] });
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Morning" });
  const assignTo = { everyoneElse: true, assignees: [{ kind: "section", id: sectionId, dueAt: day(2) }] };
  await adding(course).assignment("Project", { dueAt: day(5), groupSetId: course.groupSetId, assignTo });
  for (const who of ["ada", "ben"] as const) await course.enroll(who);
  await putInSection(course, "ada", sectionId);
  await term.skipTo(day(3));
  await course.putInTeam("ada", 0);
  await term.skipTo(day(6));
  await course.putInTeam("ben", 0);
  assert.deepEqual(await missedBy(course, "ada"), []);
});
