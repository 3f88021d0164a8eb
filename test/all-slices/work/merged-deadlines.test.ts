/** Merging or erasing an account changes no one's late or missing work. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { adding } from "#app/releases/term/add-work.ts";
import { addCourse, type Course } from "#app/releases/term/course.ts";
import { doing } from "#app/releases/term/do-work.ts";
import { day, type Student } from "#app/releases/term/term.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { CoursesTables } from "#slices/courses/tables.ts";
import { merge, missedBy, putInSection, titlesWith } from "./deadline-steps.ts";
import { agreedStates, ask, termFor } from "./pages.ts";

async function erase({ term }: Course, who: Student): Promise<void> {
  const personId = term.person(who).id;
  await term.act("noor", "identity.setPersonActive", { personId, active: false });
  const { id: erasureId } = await term.act<{ id: string }>("noor", "identity.previewErasure", {
    personId,
  });
  await term.school().finishWork();
  await term.act("noor", "identity.erasePerson", { erasureId, confirmEmail: term.person(who).email });
  await term.school().finishWork();
}

test("merging or erasing an account doesn't change what was missed with a section's dates", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"]] });
  const { groupSetId } = course;
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const assignees = [{ kind: "section", id: sectionId, dueAt: day(6) }];
  await adding(course).assignment("Project", {
    dueAt: day(2),
    groupSetId,
    assignTo: { everyoneElse: true, assignees },
  });
  await adding(course).assignment("Essay", { dueAt: day(2), assignTo: { everyoneElse: true, assignees } });
  await adding(course).assignment("Lab", { dueAt: day(2), assignTo: { everyoneElse: false, assignees } });
  await putInSection(course, "ben", sectionId);
  await term.skipTo(day(3));
  // Both join after the main deadline. Cleo has the later one through Ben, and Dev through the section.
  for (const who of ["cleo", "dev"] as const) await course.enroll(who);
  await course.putInTeam("cleo", 0);
  await putInSection(course, "dev", sectionId);
  await term.skipTo(day(7));

  await course.enroll("eli");
  await putInSection(course, "eli", sectionId);
  await merge(course, "eli", "dev");
  assert.deepEqual(await missedBy(course, "dev"), ["Essay", "Lab"]);

  const personId = term.person("ben").id;
  await term.teach("courses.setGroupOfPerson", { groupSetId, personId, groupId: null });
  await erase(course, "ben");
  assert.deepEqual(await missedBy(course, "cleo"), ["Project"]);
});

test("after a merge, a student was only away while both accounts were", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben", "cleo"]] });
  await adding(course).assignment("Essay", { dueAt: day(2) });
  await adding(course).assignment("Report", { dueAt: day(4) });
  for (const who of ["ada", "cleo"] as const) await course.remove(who);
  await term.skipTo(day(3));
  await course.enroll("dev");
  await term.skipTo(day(5));
  await course.restore("cleo");
  await merge(course, "ada", "dev");
  assert.deepEqual(await missedBy(course, "dev"), ["Report"]);
  await merge(course, "ben", "cleo");
  assert.deepEqual(await missedBy(course, "cleo"), ["Essay", "Report"]);
});

test("a section that comes with a merge doesn't change what anyone had missed before", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"]] });
  const { groupSetId } = course;
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const assignees = [{ kind: "section", id: sectionId, dueAt: day(6) }];
  const onlySection = { dueAt: day(2), assignTo: { everyoneElse: false, assignees } };
  await adding(course).assignment("Lab", onlySection);
  await adding(course).assignment("Poster", { ...onlySection, groupSetId });
  await adding(course).assignment("Project", {
    dueAt: day(2),
    groupSetId,
    assignTo: { everyoneElse: true, assignees },
  });
  await course.enroll("eli");
  await putInSection(course, "eli", sectionId);
  await course.remove("eli");
  await term.skipTo(day(3));
  await course.enroll("cleo");
  await course.putInTeam("cleo", 0);
  await term.teach("courses.setGroupOfPerson", {
    groupSetId,
    personId: term.person("ben").id,
    groupId: null,
  });
  await term.skipTo(day(8));
  await merge(course, "eli", "ada");
  assert.deepEqual(await missedBy(course, "ada"), ["Project"]);
  assert.deepEqual(await missedBy(course, "ben"), ["Project"]);
  assert.deepEqual(await missedBy(course, "cleo"), []);
});

test("earlier dates from a merge or a move make nothing late or overdue, even in the trash", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, {
    code: "BIO",
    title: "Biology",
    teams: [["ada", "ben", "cleo", "dev", "eli"]],
  });
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Morning" });
  const early = {
    Essay: [{ kind: "section", id: sectionId, dueAt: day(2) }],
    Open: [{ kind: "section", id: sectionId, dueAt: day(2) }],
    Trashed: [{ kind: "section", id: sectionId, dueAt: day(4) }],
    Named: [{ kind: "student", id: term.person("ben").id, dueAt: day(2) }],
  };
  for (const [title, assignees] of Object.entries(early))
    await adding(course).assignment(title, { dueAt: day(9), assignTo: { everyoneElse: true, assignees } });
  for (const who of ["ben", "dev"] as const) await putInSection(course, who, sectionId);
  await term.skipTo(day(5));
  for (const who of ["ada", "cleo", "eli"] as const)
    for (const title of ["Essay", "Trashed", "Named"]) await doing(course).submit(who, title);
  const activityId = course.idOf("Trashed");
  await term.teach("activities.deleteActivity", { activityId });
  await merge(course, "ben", "ada");
  await merge(course, "cleo", "dev");
  await putInSection(course, "eli", sectionId);
  await term.teach("activities.restoreActivity", { activityId });
  const states = { Essay: "submitted", Open: "to_do", Trashed: "submitted", Named: "submitted" };
  for (const who of ["ada", "dev", "eli"] as const)
    assert.deepEqual(await agreedStates(course, who), states, who);
});

test("a team keeps the dates that a member had after an earlier merge", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, {
    code: "BIO",
    title: "Biology",
    teams: [
      ["ada", "ben"],
      ["cleo", "dev"],
    ],
  });
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const assignTo = { everyoneElse: true, assignees: [{ kind: "section", id: sectionId, dueAt: day(6) }] };
  await adding(course).assignment("Project", { dueAt: day(2), groupSetId: course.groupSetId, assignTo });
  await putInSection(course, "ada", sectionId);
  await merge(course, "cleo", "ada");
  await term.skipTo(day(3));
  await course.enroll("eli");
  await course.putInTeam("eli", 0);
  await term.skipTo(day(7));
  await merge(course, "dev", "ada");
  assert.deepEqual(await missedBy(course, "eli"), ["Project"]);
});

test("a team forgets an erased or merged account that once had dates by name", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, {
    code: "BIO",
    title: "Biology",
    teams: [["ada", "ben", "cleo", "dev"]],
  });
  const { groupSetId } = course;
  const goneIds = [term.person("ada").id, term.person("ben").id];
  const assignees = goneIds.map((id) => ({ kind: "student", id, dueAt: day(4) }));
  await adding(course).assignment("Project", {
    dueAt: day(2),
    groupSetId,
    assignTo: { everyoneElse: true, assignees },
  });
  await term.skipTo(day(5));
  for (const personId of goneIds)
    await term.teach("courses.setGroupOfPerson", { groupSetId, personId, groupId: null });
  await term.teach("assignments.updateAssignment", {
    assignmentId: course.idOf("Project"),
    version: 1,
    assignTo: { everyoneElse: true, assignees: [] },
  });
  async function rememberedIds() {
    const rows = await term
      .school()
      .kernel.store.read((db) => tablesOf<CoursesTables>(db).selectFrom("obligations").selectAll().execute());
    return goneIds.filter((id) => JSON.stringify(rows).includes(id));
  }
  assert.deepEqual(await rememberedIds(), goneIds);
  await erase(course, "ada");
  await merge(course, "ben", "dev");
  assert.deepEqual(await rememberedIds(), []);
});

test("a duplicate account that did nothing forgives no late work, whichever account is kept", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"]] });
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Morning" });
  const evening = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const assignees = [
    { kind: "section", id: sectionId, dueAt: day(2) },
    { kind: "section", id: evening.sectionId, dueAt: day(8) },
  ];
  const dates = { dueAt: day(9), assignTo: { everyoneElse: true, assignees } };
  await adding(course).assignment("Essay", dates);
  await adding(course).assignment("Project", { ...dates, groupSetId: course.groupSetId });
  for (const who of ["ada", "ben"] as const) await putInSection(course, who, sectionId);
  await term.skipTo(day(5));
  for (const title of ["Essay", "Project"]) await doing(course).submit("ada", title);
  await doing(course).submit("ben", "Essay");
  for (const who of ["dev", "eli"] as const) await course.enroll(who);
  await putInSection(course, "dev", evening.sectionId);
  await merge(course, "eli", "ada");
  await merge(course, "ben", "dev");
  for (const who of ["ada", "dev"] as const)
    assert.deepEqual(await titlesWith("isLate", course, who), ["Essay", "Project"], who);
});

test("a duplicate account that couldn't submit the work gives no more time for it", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"]] });
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Morning" });
  const assignTo = { everyoneElse: true, assignees: [{ kind: "section", id: sectionId, dueAt: day(2) }] };
  await adding(course).assignment("Essay", { dueAt: day(9), assignTo });
  await adding(course).assignment("Project", { dueAt: day(9), groupSetId: course.groupSetId, assignTo });
  for (const who of ["ada", "ben"] as const) await putInSection(course, who, sectionId);
  for (const who of ["dev", "eli"] as const) await course.enroll(who);
  await course.remove("eli");
  await term.skipTo(day(5));
  // Eli has left the course. Dev could still submit the essay, but is in no team.
  await merge(course, "eli", "ada");
  await merge(course, "dev", "ben");
  assert.deepEqual(await missedBy(course, "ada"), ["Essay", "Project"]);
  assert.deepEqual(await missedBy(course, "ben"), ["Project"]);
});

test("a merge keeps a zero for work that had an extension, or a make-up at the time", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"]] });
  const { courseId, idOf } = course;
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Morning" });
  const assignTo = { everyoneElse: false, assignees: [{ kind: "section", id: sectionId }] };
  for (const [title, dueDay] of Object.entries({ Lab: 2, Exam: 4, "Make-up": 9 }))
    await adding(course).assignment(title, { dueAt: day(dueDay), assignTo });
  await course.updateColumn("Make-up", { replaces: { rule: "make_up", activityIds: [idOf("Exam")] } });
  await term.skipTo(day(3));
  await course.enroll("eli");
  await putInSection(course, "eli", sectionId);
  const studentId = term.person("eli").id;
  await term.teach("activities.setExtension", {
    courseId,
    activityId: idOf("Lab"),
    studentId,
    dueAt: day(5),
  });
  await term.skipTo(day(6));
  await merge(course, "eli", "ada");
  await term.teach("activities.deleteActivity", { activityId: idOf("Make-up") });
  assert.deepEqual(await missedBy(course, "ada"), ["Exam", "Lab"]);
});

test("a merge leaves the later dates to a team with both accounts, but not to someone who is away with both", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben", "eli"]] });
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Morning" });
  const assignTo = { everyoneElse: true, assignees: [{ kind: "section", id: sectionId, dueAt: day(4) }] };
  await adding(course).assignment("Project", { dueAt: day(8), groupSetId: course.groupSetId, assignTo });
  await adding(course).assignment("Essay", { dueAt: day(8), assignTo });
  for (const who of ["cleo", "dev"] as const) await course.enroll(who);
  for (const who of ["ada", "ben", "cleo"] as const) await putInSection(course, who, sectionId);
  await term.skipTo(day(5));
  await merge(course, "eli", "ada");
  assert.deepEqual(await missedBy(course, "ben"), ["Essay"]);
  for (const who of ["cleo", "dev"] as const) await course.remove(who);
  await merge(course, "cleo", "dev");
  await course.restore("dev");
  assert.deepEqual(await missedBy(course, "dev"), ["Essay"], "Cleo had missed it before she left");
});

test("a team's missing work stays when the only member that it was assigned to is erased or merged", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, {
    code: "BIO",
    title: "Biology",
    teams: [["ada", "ben"], ["cleo", "dev"], ["eli"]],
  });
  const assignees = (["ada", "cleo"] as const).map((who) => ({ kind: "student", id: term.person(who).id }));
  await adding(course).assignment("Project", {
    dueAt: day(2),
    groupSetId: course.groupSetId,
    assignTo: { everyoneElse: false, assignees },
  });
  await term.skipTo(day(3));
  await erase(course, "ada");
  await merge(course, "cleo", "eli");
  for (const who of ["ben", "dev", "eli"] as const)
    assert.deepEqual(await missedBy(course, who), ["Project"], who);
});

test("a merge gives a team no later dates, and forgives no lateness in anonymous work", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"], ["eli"]] });
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const assignTo = { everyoneElse: true, assignees: [{ kind: "section", id: sectionId, dueAt: day(9) }] };
  await adding(course).assignment("Project", { dueAt: day(4), groupSetId: course.groupSetId, assignTo });
  await adding(course).assignment("Essay", { dueAt: day(2), isAnonymous: true, assignTo });
  await putInSection(course, "eli", sectionId);
  await term.skipTo(day(3));
  await doing(course).submit("ada", "Essay");
  await merge(course, "eli", "ada");
  await term.skipTo(day(5));
  for (const who of ["ada", "ben"] as const) assert((await missedBy(course, who)).includes("Project"), who);
  assert.deepEqual(await titlesWith("isLate", course, "ada"), ["Essay"]);
});

test("a second merge doesn't make work late that has an earlier date by name", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "dev", "eli"]] });
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const assignees = [
    { kind: "section", id: sectionId, dueAt: day(6) },
    { kind: "student", id: term.person("ada").id, dueAt: day(2) },
  ];
  await adding(course).assignment("Essay", { dueAt: day(2), assignTo: { everyoneElse: false, assignees } });
  await putInSection(course, "eli", sectionId);
  await term.skipTo(day(5));
  await doing(course).submit("eli", "Essay");
  for (const from of ["eli", "dev"] as const) await merge(course, from, "ada");
  assert.deepEqual(await agreedStates(course, "ada"), { Essay: "submitted" });
});
