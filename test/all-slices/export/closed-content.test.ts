/** Exporting and importing a course must not show students anything that was hidden from them in the original. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import { openTestKernel } from "#kernel/testing.ts";
import type { OwnItem } from "#slices/course-import/formats/cartridge/own-format.ts";
import type { CourseImportLine } from "#slices/course-import/schema.ts";
import { exportedFile, importsInto } from "#slices/course-import/testing/imports.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { demoFile } from "./every-part.ts";

type Ids = Record<`${"course" | "section" | "material" | "assignment" | "sheet"}Id`, string>;

let built: BuiltCourse;
let courseCount = 0;
before(async () => {
  built = await buildCourse(await openTestKernel({ slices }));
});
after(() => built.test.close());

async function teach<Output = Ids>(name: string, input: JsonObject): Promise<Output> {
  const output = await built.test.must<Output>(built.people.instructor.token, name, input);
  await built.test.kernel.settle();
  return output;
}

async function newCourse(): Promise<string> {
  const course = { code: `NEW-${++courseCount}`, term: "Autumn 2026", title: "New", published: true };
  const { courseId } = await teach("courses.createCourse", course);
  const { student, assistant } = built.people;
  await teach("courses.enrollPerson", { courseId, email: student.email, role: "student" });
  await teach("courses.enrollPerson", { courseId, email: assistant.email, role: "teaching_assistant" });
  return courseId;
}

const exportOf = (courseId: string, who: Persona = "instructor", change?: (items: OwnItem[]) => void) =>
  exportedFile(built.test, built.people[who].token, courseId, change);

async function importInto(courseId: string, file: Buffer, choices: JsonObject = {}) {
  const imports = importsInto({ ...built, course: { courseId } });
  const report = await imports.apply(await imports.preview(file), choices);
  const { items } = await teach<{ items: CourseImportLine[] }>("course-import.listCourseImportLines", {
    importId: report.importId,
  });
  return { report, items, lineOf: (title: string) => items.find((line) => line.title === title) };
}

async function titlesForStudent(courseId: string, name: string): Promise<string[]> {
  type Listed = { items: { title: string }[] };
  const { items } = await built.test.must<Listed>(built.people.student.token, name, { courseId });
  return items.map(({ title }) => title);
}

const addAssignment = (courseId: string, title: string, more: JsonObject = {}) =>
  teach("assignments.createAssignment", {
    courseId,
    title,
    pointsMax: 10,
    dueAt: built.test.clock.now() + dayMs,
    published: true,
    ...more,
  });

test("what is only for one student reaches no one else, and a discussion with them isn't exported", async () => {
  const courseId = await newCourse();
  const assignTo = { everyoneElse: false, assignees: [{ kind: "student", id: built.people.student.id }] };
  await addAssignment(courseId, "Make-up exam", { assignTo });
  await teach("forum.startDiscussion", { courseId, title: "Your case", body: "Let's talk.", assignTo });
  for (const who of ["instructor", "assistant"] as const) {
    const targetId = await newCourse();
    const { lineOf } = await importInto(targetId, await exportOf(courseId, who));
    assert.equal(lineOf("Make-up exam")?.status, "added", who);
    assert.equal(lineOf("Your case"), undefined, who);
    assert.deepEqual(await titlesForStudent(targetId, "assignments.listAssignments"), [], who);
  }
});

test("removing the dates opens no solutions that were scheduled for after an exam", async () => {
  const courseId = await newCourse();
  const later = built.test.clock.now() + hourMs;
  await teach("courses.postAnnouncement", { courseId, title: "The key", body: "It's B.", publishAt: later });
  const pages = { "From then on": { availableFrom: later }, "Until then": { availableUntil: later } };
  for (const [title, dates] of Object.entries(pages)) {
    const page = { courseId, title, text: "It's B.", published: true };
    const { materialId } = await teach("materials.createPage", page);
    await teach("materials.setMaterialRelease", { materialId, version: 1, ...dates });
  }
  const file = await exportOf(courseId);
  built.test.clock.advance(2 * hourMs);

  const targetId = await newCourse();
  const { report, lineOf } = await importInto(targetId, file, { withoutDates: true });
  assert.deepEqual(await titlesForStudent(targetId, "courses.listAnnouncements"), []);
  assert.equal(lineOf("The key")?.outcome, "refused");
  assert.deepEqual([report.refused, report.exact + report.degraded], [1, report.added]);
  assert.partialDeepStrictEqual(report.kinds, [{ kind: "announcement", needsDates: true }]);
  for (const title of Object.keys(pages)) {
    const arrived = { materialId: lineOf(title)?.path?.split("/").at(-1) ?? "" };
    assert.partialDeepStrictEqual(await teach("materials.getMaterial", arrived), { state: "draft" }, title);
    assert.equal(lineOf(title)?.outcome, "degraded", title);
  }
  assert.equal(report.degraded, 2);
});

test("removing homework and importing it again doesn't open the solutions on its problem sheet", async () => {
  const courseId = await newCourse();
  const owner = `person:${built.people.instructor.id}`;
  const uploadId = await built.test.upload(owner, "Sheet.pdf", demoFile("motion/problems.pdf"));
  const { sheetId } = await teach("problems.uploadSheet", { courseId, uploadId });
  const { assignmentId: activityId } = await addAssignment(courseId, "Homework");
  type Sheet = { version: number; title: string; marks: JsonObject[] };
  const { version, title, marks } = await teach<Sheet>("problems.getSheet", { sheetId });
  await teach("problems.saveSheet", { sheetId, version, title, marks, isConfirmed: true, activityId });
  const file = await exportOf(courseId);

  const targetId = await newCourse();
  const first = await importInto(targetId, file);
  assert.deepEqual(await titlesForStudent(targetId, "assignments.listAssignments"), ["Homework"]);
  const firstId = first.lineOf("Homework")?.path?.split("/").at(-1) ?? "";
  await teach("activities.deleteActivity", { activityId: firstId });
  const second = await importInto(targetId, file);
  assert.match(String(second.lineOf("Homework")?.notes), /It's a draft, because .* isn't linked to it/);
  const { sheets } = await teach<{ sheets: JsonObject[] }>("problems.listSheets", { courseId: targetId });
  assert.partialDeepStrictEqual(sheets, [{ withheldFor: ["Homework"], withheld: sheets[0]?.problems }]);
  assert.deepEqual(await titlesForStudent(targetId, "assignments.listAssignments"), []);

  const openProblemsIn = async (id: string) =>
    (await teach<{ sheets: Listed[] }>("problems.listSheets", { courseId: id })).sheets.map(
      ({ problems, withheld }) => problems - withheld,
    );
  type Listed = { sheetId: string; problems: number; withheld: number };
  const arrived = { sheetId: String(sheets[0]?.sheetId) };
  const secondId = second.lineOf("Homework")?.path?.split("/").at(-1) ?? "";
  const { version: seen } = await teach<Sheet>("problems.getSheet", arrived);
  await teach("problems.saveSheet", {
    ...arrived,
    version: seen,
    title,
    marks,
    isConfirmed: true,
    activityId: secondId,
  });
  await importsInto({ ...built, course: { courseId: targetId } }).undo(second.report);
  assert.deepEqual(await openProblemsIn(targetId), [0], "after undoing");

  const againId = await newCourse();
  const again = await importInto(againId, file);
  const trashed = { activityId: again.lineOf("Homework")?.path?.split("/").at(-1) ?? "" };
  await teach("activities.deleteActivity", trashed);
  await importsInto({ ...built, course: { courseId: againId } }).undo(again.report);
  // Undoing has left it in the trash, where it still hides what belongs to it.
  await teach("activities.restoreActivity", trashed);

  await teach("activities.deleteActivity", { activityId });
  const copy = { courseId, code: "COPY", term: "Autumn 2026", choices: ["practice", "assignments"] };
  const { course } = await teach<{ course: { courseId: string } }>("courses.copyCourse", copy);
  assert.deepEqual(await openProblemsIn(course.courseId), [0], "in a copy");
  const thirdId = await newCourse();
  const third = await importInto(thirdId, await exportOf(courseId));
  assert.deepEqual(await openProblemsIn(thirdId), [0], "in an export without the homework");
  assert.equal(third.lineOf(title)?.outcome, "degraded");
});

test("a discussion that arrives as a draft can be published, and undoing doesn't show a hidden one", async () => {
  const courseId = await newCourse();
  await teach("forum.startDiscussion", { courseId, title: "Hello", body: "Who are you?" });
  await teach("forum.startDiscussion", {
    courseId,
    title: "Debate",
    body: "Is it?",
    grading: { pointsMax: 5 },
  });
  const targetId = await newCourse();
  const { items, report } = await importInto(targetId, await exportOf(courseId), { asDrafts: true });
  const idOf = (title: string) =>
    items
      .find((line) => line.title === title && line.kind === "discussion")
      ?.path?.split("/")
      .at(-1) ?? "";
  const shown = () => titlesForStudent(targetId, "forum.listThreads");
  assert.deepEqual(await shown(), []);
  const publishing = { threadId: idOf("Hello"), visibility: "class" };
  const assistant = { courseId: targetId, email: built.people.assistant.email, role: "teaching_assistant" };
  const { enrollmentId } = await teach<{ enrollmentId: string }>("courses.enrollPerson", assistant);
  await teach("courses.limitAssistant", { enrollmentId, isLimited: true });
  for (const who of ["student", "assistant"] as const)
    await assert.rejects(built.test.must(built.people[who].token, "forum.setThreadVisibility", publishing), {
      kind: /forbidden|not_found/,
    });
  await teach("courses.limitAssistant", { enrollmentId, isLimited: false });
  await teach("forum.setThreadVisibility", publishing);
  assert.deepEqual(await shown(), ["Hello"]);

  await teach("forum.replyToThread", { threadId: idOf("Debate"), body: "The model answer" });
  const content = { courseId: targetId, kind: "thread", contentId: idOf("Debate") };
  await built.test.must(built.people.assistant.token, "moderation.hideContent", content);
  await importsInto({ ...built, course: { courseId: targetId } }).undo(report);
  await built.test.must(built.people.assistant.token, "moderation.hideContent", {
    ...content,
    hidden: false,
  });
  assert.deepEqual(await shown(), []);
  const activityId =
    items
      .find(({ kind }) => kind === "assignment")
      ?.path?.split("/")
      .at(-1) ?? "";
  await teach("activities.updateActivity", { activityId, published: true });
  assert.deepEqual(await shown(), ["Debate"]);
});

test("a discussion stays hidden if a package grades it as a survey, or as something that it lacks", async () => {
  const courseId = await newCourse();
  await teach("forum.startDiscussion", { courseId, title: "Hello", body: "Who are you?" });
  const survey = { courseId, title: "Feedback", isAnonymous: true };
  const { surveyId } = await teach<{ surveyId: string }>("surveys.createSurvey", survey);
  for (const id of [surveyId, "01900000-0000-7000-8000-000000000001"]) {
    const file = await exportOf(courseId, "instructor", (items) => {
      for (const { part, row } of items.flatMap(({ rows }) => rows))
        if (part === "discussion_settings") row.assignment_id = id;
    });
    const targetId = await newCourse();
    await importInto(targetId, file, { asDrafts: id === surveyId });
    assert.deepEqual(await titlesForStudent(targetId, "forum.listThreads"), []);
  }
});

test("undoing keeps what a kept page opens after, and removes a chain of pages that nothing needs", async () => {
  const courseId = await newCourse();
  const addPage = async (id: string, title: string) =>
    (await teach("materials.createPage", { courseId: id, title, text: title, published: true })).materialId;
  const lock = (materialId: string, id: string) =>
    teach("materials.setMaterialRelease", { materialId, version: 1, after: [{ kind: "material", id }] });
  // The page that waits comes first, so undoing reaches it last.
  await lock(await addPage(courseId, "Solutions"), await addPage(courseId, "Task"));
  const file = await exportOf(courseId);
  for (const isNeeded of [false, true]) {
    const targetId = await newCourse();
    const { report, lineOf } = await importInto(targetId, file);
    if (isNeeded)
      await lock(await addPage(targetId, "Own"), lineOf("Solutions")?.path?.split("/").at(-1) ?? "");
    const { kept } = await importsInto({ ...built, course: { courseId: targetId } }).undo(report);
    assert.equal(kept, isNeeded ? 2 : 0);
  }
});

test("a graded discussion arrives with its assignment, from an assistant too, and again after both were removed", async () => {
  const courseId = await newCourse();
  await teach("forum.startDiscussion", {
    courseId,
    title: "Debate",
    body: "Is it?",
    grading: { pointsMax: 5 },
  });
  const file = await exportOf(courseId, "assistant");
  const targetId = await newCourse();
  for (const time of ["first", "second"]) {
    const { items } = await importInto(targetId, file);
    const added = items.filter(({ title, status }) => title === "Debate" && status === "added");
    const [activityId = "", threadId = ""] = ["assignment", "discussion"].map((wanted) =>
      added
        .find(({ kind }) => kind === wanted)
        ?.path?.split("/")
        .at(-1),
    );
    assert.equal(added.length, 2, time);
    assert.match(JSON.stringify(await teach("forum.getThread", { threadId })), new RegExp(activityId), time);
    await teach("activities.deleteActivity", { activityId });
  }
});

test("work whose sections' dates don't fit its own is a draft, and what opens after it stays locked", async () => {
  const courseId = await newCourse();
  const { sectionId: id } = await teach("courses.createSection", { courseId, name: "Evening" });
  const assignTo = {
    everyoneElse: true,
    assignees: [{ kind: "section", id, dueAt: built.test.clock.now() + 2 * dayMs }],
  };
  const { assignmentId } = await addAssignment(courseId, "Homework", { assignTo });
  const page = { courseId, title: "Solutions", text: "It's B.", published: true };
  const { materialId } = await teach("materials.createPage", page);
  await teach("materials.setMaterialRelease", {
    materialId,
    version: 1,
    after: [{ kind: "assignment", id: assignmentId }],
  });
  const file = await exportOf(courseId, "instructor", (items) => {
    for (const { part, row } of items.flatMap(({ rows }) => rows))
      if (part === "assign_to")
        row.assignees = [{ kind: "section", id, opensAt: built.test.clock.now() + 3 * dayMs }];
  });
  const targetId = await newCourse();
  const { lineOf } = await importInto(targetId, file);
  assert.deepEqual(await titlesForStudent(targetId, "assignments.listAssignments"), []);
  const arrived = { materialId: lineOf("Solutions")?.path?.split("/").at(-1) ?? "" };
  await assert.rejects(built.test.must(built.people.student.token, "materials.getPage", arrived), {
    kind: "forbidden",
  });
});

test("a package can't have letters, a section's dates or a survey that the operations refuse", async () => {
  const courseId = await newCourse();
  const now = built.test.clock.now();
  const scheme = {
    courseId,
    version: 1,
    method: "points",
    missing: "zero",
    showsTotal: true,
    categories: [],
  };
  await teach("grades.updateGradingScheme", { ...scheme, letters: [{ letter: "A", from: 90 }] });
  await teach("surveys.createSurvey", { courseId, title: "Feedback", isAnonymous: true });
  await teach("surveys.createSurvey", { courseId, title: "Backwards", isAnonymous: true });
  const { sectionId: id } = await teach("courses.createSection", { courseId, name: "Evening" });
  const section = { kind: "section", id, dueAt: now + 2 * dayMs };
  await addAssignment(courseId, "Essay", { assignTo: { everyoneElse: true, assignees: [section] } });
  const { surveyId: dueId } = await teach<{ surveyId: string }>("surveys.createSurvey", {
    courseId,
    title: "Due",
    isAnonymous: true,
  });
  await teach("activities.updateActivity", {
    activityId: dueId,
    assignTo: { everyoneElse: false, assignees: [{ kind: "section", id }] },
  });
  const page = { courseId, title: "Circle", text: "It's B.", published: true };
  const { materialId } = await teach("materials.createPage", page);
  const file = await exportOf(courseId, "instructor", (items) => {
    const rule = { material_id: materialId, kind: "material", required_id: materialId };
    items.find(({ title }) => title === "Circle")?.rows.push({ part: "material_prerequisites", row: rule });
    for (const { part, row } of items.flatMap(({ rows }) => rows)) {
      if (part === "grading_scheme") row.letters = ["A", "B"].map((letter) => ({ letter, from: 9_000 }));
      if (part === "survey") Object.assign(row.row ?? {}, { published: true, is_exam: true, graded: true });
      if (JSON.stringify(row).includes("Backwards"))
        Object.assign(row.row ?? {}, { opens_at: now, closes_at: 1 });
      if (part === "assign_to")
        row.assignees = [row.id === dueId ? section : { ...section, opensAt: now + 3 * dayMs }];
    }
  });

  const targetId = await newCourse();
  const { lineOf } = await importInto(targetId, file);
  assert.match(String(lineOf("Grading scheme")?.notes), /same percentage/);
  assert.match(String(lineOf("Essay")?.notes), /out of order/);
  const surveyId = lineOf("Feedback")?.path?.split("/").at(-1) ?? "";
  assert.partialDeepStrictEqual(await teach("surveys.getSurvey", { surveyId }), { state: "draft" });
  assert.partialDeepStrictEqual(await teach("activities.getActivity", { activityId: surveyId }), {
    isExam: false,
    isGraded: false,
  });
  assert.match(String(lineOf("Due")?.notes), /don't fit its own/);
  assert.match(String(lineOf("Backwards")?.reason), /out of order/);
  assert.match(String(lineOf("Circle")?.notes), /wait for each other/);
  const arrived = { materialId: lineOf("Circle")?.path?.split("/").at(-1) ?? "" };
  assert.partialDeepStrictEqual(await teach("materials.getMaterial", arrived), { state: "draft" });
});
