/** Adds the course in slides, with a problem sheet, a weighted gradebook and a paper exam. Only the full demo has it. */
import { assert } from "#base/assert.ts";
import { dayMs } from "#base/time-units.ts";
import { backdateEnrollments } from "../backdate.ts";
import type { DemoCaller } from "../demo-caller.ts";
import { people } from "../school.ts";
import { joinedDaysAgo, seedCourse } from "../seed-course.ts";
import { categories, columns, lectureCourse, letters, sheetAnswers } from "./course.ts";
import { type Instructor, instructorOf } from "./instructor.ts";
import { papers } from "./papers.ts";
import { seedExam } from "./seed-exam.ts";
import { seedTutorExamples } from "./seed-tutor-examples.ts";

export async function seedLectures(caller: DemoCaller): Promise<void> {
  const courseId = await seedCourse(caller, lectureCourse);
  const instructor = instructorOf(caller, courseId);
  for (const { student } of papers) {
    if (lectureCourse.students.some((key) => people[key] === student)) continue;
    await caller.addPerson(people.rowan.email, student);
    await instructor.call("courses.enrollPerson", { courseId, email: student.email, role: "student" });
  }
  await backdateEnrollments(caller.kernel, courseId, Date.now() - joinedDaysAgo * dayMs);
  const categoryIds = await seedGradebook(instructor);
  await Promise.all([seedSheet(instructor), seedExam(instructor, categoryIds.get("Exams") ?? null)]);
  await seedTutorExamples(caller, instructor);
}

/** Returns the ids of the categories, by title. */
async function seedGradebook({ call, courseId, idOf }: Instructor): Promise<ReadonlyMap<string, string>> {
  const before = await call("grades.getGradebook", { courseId });
  const scheme = await call("grades.updateGradingScheme", {
    courseId,
    version: before.scheme.version,
    method: "weighted",
    missing: "ignored",
    showsTotal: true,
    letters,
    categories,
  });
  const categoryIds = new Map(scheme.categories.map(({ title, categoryId }) => [title, categoryId]));
  for (const { columnId } of before.columns)
    await call("grades.updateGradeColumn", {
      courseId,
      columnId,
      categoryId: categoryIds.get("Labs") ?? null,
    });
  for (const { category, points, ...column } of columns) {
    const categoryId = categoryIds.get(category) ?? null;
    const { columnId } = await call("grades.addGradeColumn", { courseId, categoryId, ...column });
    const cells = papers.map(({ student }, at) => ({
      columnId,
      studentId: idOf(student),
      version: 1,
      points: points[at] ?? null,
      excused: points[at] === null,
    }));
    await call("grades.setGradeCells", { courseId, cells });
  }
  return categoryIds;
}

/** Confirms the marks that Lyceum proposes, with final answers and hints. */
async function seedSheet({ call, courseId, upload, until }: Instructor): Promise<void> {
  const { sheetId } = await call("problems.uploadSheet", {
    courseId,
    uploadId: await upload("problems.pdf"),
  });
  const untilState = (wanted: string) =>
    until("problems.getSheet", { sheetId }, ({ state }) => state === wanted);
  await untilState("draft");
  await call("problems.uploadSheet", { courseId, sheetId, uploadId: await upload("solutions.pdf") });
  const { version, marks } = await untilState("draft");
  const asked = marks.filter(
    ({ kind }, at) => kind === "part" || (kind === "problem" && marks[at + 1]?.kind !== "part"),
  );
  assert(asked.length === sheetAnswers.length, "every part of the demo's sheet was found");
  await call("problems.saveSheet", {
    sheetId,
    version,
    title: "Sheet 1",
    marks: marks.map((mark) => ({ ...mark, ...sheetAnswers[asked.indexOf(mark)] })),
    isConfirmed: true,
  });
  await untilState("confirmed");
}
