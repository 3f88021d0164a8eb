/** Anyone can write the rows in Lyceum's own format. One rewritten export is imported next to the course that it attacks. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { type BuiltCourse, buildCourse } from "#slices/courses/fixtures.ts";
import { anyCourseId } from "../carried-rows.ts";
import type { OwnItem } from "../formats/cartridge/own-format.ts";
import { keyOfId } from "../formats/found-item.ts";
import type { CourseImportLine } from "../schema.ts";
import { exportedFile, importsInto } from "../testing/imports.ts";

let school: TestKernel;
let victim: BuiltCourse;
let courseId: string;
let lines: CourseImportLine[];
let rowsBefore: Map<string, JsonObject[]>;
let rowsAfter: Map<string, JsonObject[]>;
let secretHash: string;

const call = <Output = Record<string, string>>(name: string, input: JsonObject) =>
  school.must<Output>(victim.people.instructor.token, name, input);
const idNumber = (number: number) => `01900000-0000-7000-8000-${String(number).padStart(12, "0")}`;

async function allRows(): Promise<Map<string, JsonObject[]>> {
  const { value } = await school.kernel.store.read(async (database) => {
    const rows = new Map<string, JsonObject[]>();
    for (const table of slices.flatMap(({ tables }) => Object.keys(tables)))
      rows.set(
        table,
        await tablesOf<Record<string, JsonObject>>(database).selectFrom(table).selectAll().execute(),
      );
    return rows;
  });
  return value;
}

const imported = (table: string) => (rowsAfter.get(table) ?? []).filter((row) => row.course_id === courseId);
const importedWork = (title: string) => imported("activities").find((row) => row.title === title);
const lineOf = (title: string) =>
  present(
    lines.find((line) => line.title === title),
    `there is a line for ${title}`,
  );

/** Adds items that each try one thing, made from the assignment and the survey of a real export. */
function attack(items: OwnItem[]): void {
  const real = (kind: string) =>
    present(
      items.find((item) => item.kind === kind),
      `the export has ${kind}`,
    );
  const [assignment, survey] = [real("assignment"), real("survey")];
  let count = 0;
  function add(like: OwnItem, title: string, rowsOf: (id: string) => [part: string, row: JsonObject][]) {
    const id = idNumber(++count);
    items.push({ ...like, key: keyOfId(id), title, rows: rowsOf(id).map(([part, row]) => ({ part, row })) });
  }
  const surveyRow = survey.rows[0]?.row.row as JsonObject;
  const addSurvey = (title: string, changes: JsonObject) =>
    add(survey, title, (id) => [["survey", { row: { ...surveyRow, id, title, ...changes } }]]);
  const victimId = String(surveyRow.id);
  const studentId = victim.people.student.id;

  addSurvey("Names others", {
    course_id: victim.course.courseId,
    updated_by: studentId,
    category_id: studentId,
    parent_id: victimId,
  });
  addSurvey("Takes an id", { id: victimId });
  items.push({
    ...survey,
    key: keyOfId(anyCourseId),
    title: "Takes the course's id",
    rows: [
      { part: "survey", row: { row: { ...surveyRow, id: anyCourseId, title: "Takes the course's id" } } },
    ],
  });
  addSurvey("Changes its kind", { kind: "quiz" });
  addSurvey("Has a wrong value", { points_max_hundredths: 10_000_000 });
  const file = { file_name: "a.txt", media_type: "text/plain", bytes: 6, sha256: secretHash, added_at: 0 };
  add(assignment, "Steals a file", (id) => [
    ["assignment_attachments", { ...file, attachment_id: idNumber(99), assignment_id: id }],
  ]);
  add(assignment, "Changes another", () => [["tutor_mode", { id: victimId, mode: "off" }]]);
  add(assignment, "Names a student", (id) => [
    [
      "assign_to",
      { id, everyone_else: false, everyoneElse: false, assignees: [{ kind: "student", id: studentId }] },
    ],
  ]);
  const program = { language: "python", tests: [{ name: "Adds", expected: "2" }] };
  const tests = { program, edition: 1, seconds: 5, mebibytes: 1_000_000, runs_per_day: null };
  add(assignment, "Wants all memory", (id) => [
    ["autograder", { row: { ...tests, assignment_id: id }, files: [] }],
  ]);
  const expectsId = { ...program, tests: [{ name: "Prints an id", expected: idNumber(97) }] };
  add(assignment, "Expects an id", (id) => [
    ["autograder", { row: { ...tests, program: expectsId, mebibytes: 256, assignment_id: id }, files: [] }],
  ]);
  add(assignment, "Names a table", (id) => [["enrollments", { id, role: "instructor" }]]);
  const exam = real("paper_exam");
  const examRow = exam.rows[0]?.row.row as JsonObject;
  const box = { left: 0, top: 0, right: 50, bottom: 50 };
  const question = { id: idNumber(98), position: 0, label: "1", text: "", boxes: [], correct: [] };
  const misplaced = { ...question, hundredths_max: 200, areas: [{ ...box, page: 7 }], criteria: null };
  const claims = { title: "Has no pages", published: true, points_max_hundredths: 9_900, name_box: box };
  add(exam, claims.title, (id) => [
    ["paper_exam", { row: { ...examRow, ...claims, id } }],
    ["paper_questions", { ...misplaced, exam_id: id }],
  ]);
  const skill = {
    origin: "",
    module_id: "",
    position: 1,
    sources: [],
    prerequisites: [],
    edited: [],
    removed_at: 1,
  };
  for (const [title, other] of [
    ["Circle 1", count + 2],
    ["Circle 2", count + 1],
  ] as const)
    add({ ...survey, kind: "skill" }, title, (id) => [
      ["skill", { ...skill, id, title, merged_into: idNumber(other) }],
    ]);
}

before(async () => {
  school = await openTestKernel({ slices });
  victim = await buildCourse(school);
  const inVictim = { courseId: victim.course.courseId };
  await call("assignments.createAssignment", {
    ...inVictim,
    title: "Essay",
    pointsMax: 10,
    dueAt: null,
    published: true,
  });
  await call("surveys.createSurvey", { ...inVictim, title: "Feedback", isAnonymous: true });
  await call("paper-exams.createPaperExam", { ...inVictim, title: "Midterm" });
  secretHash = (await storeBytes(school.kernel.services, "system:test", Buffer.from("Secret"))).sha256;
  const file = await exportedFile(school, victim.people.instructor.token, inVictim.courseId, attack);
  courseId =
    (await call("courses.createCourse", { code: "EVIL-1", term: "Autumn 2026", title: "Evil" })).courseId ??
    "";
  await school.kernel.settle();
  rowsBefore = await allRows();
  const { preview, apply } = importsInto({ ...victim, course: { courseId } });
  const { importId, state } = await apply(await preview(file));
  assert.equal(state, "done");
  lines = (await call<{ items: CourseImportLine[] }>("course-import.listCourseImportLines", { importId }))
    .items;
  rowsAfter = await allRows();
});
after(() => school.close());

test("no new row names the other course, anything in it or its student, and none of its rows has changed", () => {
  const ofVictim = (rows: Map<string, JsonObject[]>) =>
    [...rows.values()].flat().filter((row) => row.course_id === victim.course.courseId);
  assert.deepEqual(ofVictim(rowsAfter), ofVictim(rowsBefore));
  const ids = [
    victim.course.courseId,
    victim.people.student.id,
    ...ofVictim(rowsBefore).flatMap(({ id }) => id ?? []),
  ];
  const naming = (rows: Map<string, JsonObject[]>) =>
    [...rows].map(([table, own]) => [
      table,
      own.filter((row) => ids.some((id) => JSON.stringify(row).includes(String(id)))).length,
    ]);
  assert.deepEqual(naming(rowsAfter), naming(rowsBefore));
  assert.partialDeepStrictEqual(importedWork("Names others"), { category_id: null, parent_id: null });
});

test("knowing the hash of a file in the school doesn't bring it into the course", () => {
  assert.doesNotMatch(JSON.stringify([...rowsAfter]), new RegExp(secretHash));
  assert.match(lineOf("Steals a file").notes.join(), /files is missing/);
});

test("an item is refused if its own row doesn't fit", () => {
  for (const title of ["Takes an id", "Takes the course's id", "Changes its kind", "Has a wrong value"]) {
    assert.equal(lineOf(title).outcome, "refused", title);
    assert.equal(importedWork(title), undefined, title);
  }
});

test("an item that loses a detail arrives as a draft, without it", () => {
  assert.equal(importedWork("Essay")?.published, true);
  for (const title of [
    "Steals a file",
    "Changes another",
    "Names a student",
    "Wants all memory",
    "Names a table",
  ]) {
    assert.equal(lineOf(title).outcome, "degraded", title);
    assert.equal(importedWork(title)?.published, false, title);
  }
  for (const table of ["tutor_work_modes", "assignees"]) assert.deepEqual(imported(table), [], table);
  assert.deepEqual(
    imported("autograders").map((row) => row.assignment_id),
    [importedWork("Expects an id")?.id],
  );
});

test("a test that expects a UUID still expects the same one", () => {
  assert.match(JSON.stringify(imported("autograders")), new RegExp(idNumber(97)));
});

test("a paper exam has the points of its questions and no regions outside its pages, and its line says so", () => {
  assert.equal(importedWork("Has no pages")?.points_max_hundredths, 200);
  assert.deepEqual(
    imported("paper_questions").map(({ areas }) => areas),
    [[]],
  );
  assert.match(lineOf("Has no pages").notes.join(), /It's a draft.*for the name.*Question 1/);
});

test("skills can't be merged in a circle, which would never end", () => {
  assert.equal(lineOf("Circle 2").reason, "It depends on itself.");
});
