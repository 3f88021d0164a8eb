/** What hiding an assignment's names or its column keeps from whom. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { readersIn } from "./readers.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("hidden work", used, (built) => {
  const { ask, exportBy } = readersIn(built);
  const teach = async (name: string, input: JsonObject) => JSON.parse(await ask("instructor", name, input));

  async function submitted(fileName: string, settings: JsonObject = {}) {
    const { courseId } = built().course;
    const essay = { courseId, title: "Essay", pointsMax: 10, published: true, ...settings };
    const { assignmentId } = await teach("assignments.createAssignment", essay);
    const uploadId = await built().test.upload(
      `person:${built().people.student.id}`,
      fileName,
      Buffer.from("Mine"),
    );
    const { submissionId } = JSON.parse(
      await ask("student", "assignments.submitAssignment", { assignmentId, uploadId }),
    );
    return { courseId, assignmentId, submissionId };
  }

  test("an admin's export only has an anonymous submission once names are shown", async () => {
    const { assignmentId, submissionId } = await submitted("zqblind.txt", { isAnonymous: true });
    const clue = new RegExp(`zqblind|${submissionId}`);
    assert.match(await exportBy("student"), clue);
    assert.doesNotMatch(await exportBy("admin"), clue);
    await teach("assignments.showNames", { assignmentId, reason: "Done" });
    assert.match(await exportBy("admin"), clue);
  });

  test("hiding a column takes a grade off the Grades page, and hiding the grade takes it back everywhere", async () => {
    const { courseId, assignmentId, submissionId } = await submitted("essay.txt");
    await teach("assignments.gradeSubmission", { submissionId, version: 1, points: 7.36 });
    await teach("assignments.releaseGrades", { assignmentId });
    const seen = async () =>
      [
        await ask("student", "grades.getStudentGrades", { courseId }),
        await ask("student", "assignments.getMySubmission", { assignmentId }),
        await ask("student", "assignments.getGrades", { courseId }),
        await exportBy("student"),
      ].map((answer) => /\b7\.36\b/.test(answer));
    assert.deepEqual(await seen(), [true, true, true, true]);
    await teach("grades.updateGradeColumn", { courseId, columnId: assignmentId, posted: false });
    assert.deepEqual(await seen(), [false, true, true, true]);
    await teach("assignments.hideGrades", { assignmentId, submissionIds: [submissionId], reason: "Early" });
    assert.deepEqual(await seen(), [false, false, false, false]);
  });
});
