import { after, before, beforeEach } from "node:test";
import type { OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { postersSlice } from "../posters-slice.ts";

export const question =
  "A telescope gathers light with a round mirror that is two meters wide. What is its area?";
export const file = `The exam: Optics\n\n## Problem 1\n\n${question}\n\n## Solution\n\nIt's pi.`;

export let built: BuiltCourse;
export let courseId: string;
let courseCount = 0;

/** Call it at the top of a test file. */
export function inNewCourses(): void {
  before(async () => {
    built = await buildCourse(await openTestKernel({ slices: [...slices, postersSlice] }));
  });
  after(() => built.test.close());
  beforeEach(newCourse);
}

export const call = <Name extends OperationName>(name: Name, input: JsonObject, as: Persona = "instructor") =>
  built.test.must<OutputOf<Name>>(built.people[as].token, name, input);
export const inHours = (hours: number) => built.test.clock.now() + hours * hourMs;
export const wait = (hours: number) => built.test.clock.advance(hours * hourMs);
export const upload = (text = file) =>
  built.test.upload(`person:${built.people.instructor.id}`, "Sheet.md", Buffer.from(text));
export const onlyFor = (who: Persona) => ({
  everyoneElse: false,
  assignees: [{ kind: "student", id: built.people[who].id }],
});
export const waitsIn = async (id = courseId) =>
  (await call("problems.listSheets", { courseId: id })).sheets[0]?.waits;

export async function newCourse() {
  ({ courseId } = await call("courses.createCourse", {
    code: `S-${++courseCount}`,
    term: "Fall",
    title: "Optics",
    published: true,
  }));
  built = { ...built, course: { ...built.course, courseId } };
  for (const [who, role] of [
    ["student", "student"],
    ["classmate", "student"],
    ["assistant", "teaching_assistant"],
    ["observer", "observer"],
  ] as const)
    await call("courses.enrollPerson", { courseId, email: built.people[who].email, role });
}

export async function confirm(sheetId: string, settings: JsonObject = {}, as: Persona = "instructor") {
  await built.test.kernel.settle();
  const { version, title, marks } = await call("problems.getSheet", { sheetId });
  await call("problems.saveSheet", { sheetId, version, title, marks, isConfirmed: true, ...settings }, as);
  await built.test.kernel.settle();
  return sheetId;
}

export const addSheet = async (settings: JsonObject = {}) =>
  confirm((await call("problems.uploadSheet", { courseId, uploadId: await upload() })).sheetId, settings);

export async function addWork(settings: JsonObject = {}) {
  const work = {
    courseId,
    title: "Homework",
    pointsMax: 10,
    published: true,
    dueAt: inHours(1),
    untilAt: inHours(1),
  };
  return (await call("assignments.createAssignment", { ...work, ...settings })).assignmentId;
}

export async function addMaterial(rules: JsonObject, text = file) {
  const { materialId, version } = await call("materials.courseMaterialUpload", {
    courseId,
    title: "Key",
    published: true,
    uploadId: await upload(text),
  });
  await call("materials.setMaterialRelease", { materialId, version, ...rules });
  return materialId;
}

export async function copyCourse(choices: string[]) {
  const { course } = await call("courses.copyCourse", {
    courseId,
    code: `S-${++courseCount}`,
    term: "Spring",
    choices,
  });
  await built.test.kernel.settle();
  return course?.courseId ?? "";
}

export const isOpen = async () =>
  (await call("practice.getStudy", { courseId }, "student")).sheets.length > 0;
export const isLocked = async (materialId: string, as: Persona = "student") =>
  (await call("materials.getMaterial", { materialId }, as)).locks.length > 0;
