/** Whether work is missing depends on the deadline that a student had at the time, whatever changes later. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { adding } from "#app/releases/term/add-work.ts";
import { addCourse } from "#app/releases/term/course.ts";
import { doing } from "#app/releases/term/do-work.ts";
import { day, type Student } from "#app/releases/term/term.ts";
import { missedBy, putInSection, titlesWith } from "./deadline-steps.ts";
import { agreedStates, ask, termFor } from "./pages.ts";

test("a student who leaves a team keeps its extension, but gets none that it's given afterward", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"], ["cleo"]] });
  const { courseId, groupSetId, idOf } = course;
  const extend = (title: string) =>
    term.teach("activities.setExtension", {
      courseId,
      activityId: idOf(title),
      groupId: course.teamId(0),
      dueAt: day(5),
    });
  for (const title of ["Before", "After"])
    await adding(course).assignment(title, { dueAt: day(1), untilAt: day(2), groupSetId });
  await extend("Before");
  await course.putInTeam("ada", 1);
  await extend("After");
  await term.skipTo(day(3));
  assert.deepEqual(await agreedStates(course, "ada"), { Before: "to_do", After: "missing" });
  await doing(course).submit("ada", "Before");
  assert.deepEqual(await titlesWith("isLate", course, "ada"), []);
  assert.deepEqual(await titlesWith("isLate", course, "cleo"), ["Before"]);
});

test("leaving a team or choosing none escapes no zero, unless the student couldn't get one", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"]] });
  const { groupSetId } = course;
  const setSignUp = (version: number, signUp: boolean) =>
    term.teach("courses.updateGroupSet", { groupSetId, version, signUp });
  await adding(course).assignment("First", { dueAt: day(1), groupSetId });
  await adding(course).assignment("Second", { dueAt: day(5), groupSetId });
  await course.enroll("cleo");
  await term.skipTo(day(2));
  await setSignUp(1, true);
  await term.act("ben", "courses.leaveMyGroup", { groupSetId });
  await term.skipTo(day(3));
  await setSignUp(2, false);
  await term.skipTo(day(4));
  await course.enroll("dev");
  await term.skipTo(day(6));
  await setSignUp(3, true);
  const missed = [];
  for (const who of ["ada", "ben", "cleo", "dev"] as const) missed.push(await missedBy(course, who));
  assert.deepEqual(missed, [["First", "Second"], ["First", "Second"], ["Second"], []]);
});

test("a newcomer who catches up is late on no page, and an extension that is already over gives them no zero", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada"]] });
  const { courseId, idOf } = course;
  for (const title of ["Sheet", "Skipped"])
    await adding(course).assignment(title, { dueAt: day(1), latePolicy: "fixed", latePercent: 50 });
  await term.skipTo(day(2));
  await course.enroll("ben");
  await term.skipTo(day(4));
  const assignmentId = idOf("Sheet");
  const mine = () => term.act("ben", "assignments.getMySubmission", { assignmentId });
  assert.partialDeepStrictEqual(await mine(), { terms: { window: "open", lateCost: null } });
  await doing(course).gradeSubmission(await doing(course).submit("ben", "Sheet"), 100);
  await doing(course).release("Sheet");
  assert.partialDeepStrictEqual(await mine(), {
    submission: { attempts: [{ late: false }], grade: { points: 100 } },
  });
  assert.partialDeepStrictEqual(await term.teach("assignments.listSubmissions", { assignmentId }), {
    counts: { late: 0 },
  });
  await term.teach("activities.setExtension", {
    courseId,
    activityId: idOf("Skipped"),
    studentId: term.person("ben").id,
    dueAt: day(3),
  });
  assert.deepEqual(await missedBy(course, "ben"), []);
});

test("a section with later dates doesn't undo having missed work", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada"]] });
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const assignTo = { everyoneElse: true, assignees: [{ kind: "section", id: sectionId, dueAt: day(6) }] };
  await adding(course).assignment("Essay", { dueAt: day(2), assignTo });
  await term.skipTo(day(3));
  await course.enroll("ben");
  for (const who of ["ada", "ben"] as const) await putInSection(course, who, sectionId);
  assert.deepEqual(
    [await agreedStates(course, "ada"), await agreedStates(course, "ben")],
    [{ Essay: "missing" }, { Essay: "to_do" }],
  );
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
