/** Late deductions follow today's dates and policy, and the attempt that counts follows them. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { hourMs } from "#base/time-units.ts";
import { eachCourse } from "../../courses/testing.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { buildExtension, buildGrade, buildSubmission } from "../fixtures.ts";
import type { Assignment } from "../schema.ts";
import { assignmentsSlice } from "../slice.ts";
import type { SubmissionListLine } from "../submissions/submission-list-schema.ts";
import type { GradeEntry, SubmittedWork } from "../submissions/submission-schema.ts";
import { deskOf, setting } from "../testing.ts";

eachCourse("late deductions", [materialsSlice, assignmentsSlice], (built) => {
  const teach = <Output>(name: string, input: object) =>
    built().test.must<Output>(built().people.instructor.token, `assignments.${name}`, { ...input });
  const halfOff = (more: object = {}) =>
    setting(built(), {
      latePolicy: "fixed",
      latePercent: 50,
      dueAt: built().test.clock.now() + hourMs,
      ...more,
    });
  const opened = async (submissionId: string, attempt?: number) =>
    (await teach<{ work: SubmittedWork }>("getSubmission", { submissionId, ...(attempt && { attempt }) }))
      .work;

  /** The student's released grade. Fails unless every page has the same. */
  async function pointsIn(assignment: Assignment) {
    const { assignmentId, courseId } = assignment;
    await teach("releaseGrades", { assignmentId });
    const { submission } = await deskOf(built(), assignment).mine();
    const list = await teach<{ items: SubmissionListLine[] }>("listSubmissions", {
      assignmentId,
      sort: "points",
    });
    const grades = await teach<{ items: GradeEntry[] }>("getGrades", { courseId, assignmentId });
    const work = await opened(submission?.submissionId ?? "");
    const points = submission?.grade?.points;
    assert.deepEqual(
      [list.items[0]?.points, grades.items[0]?.grade.points, work.grade?.points],
      [points, points, points],
    );
    return points;
  }

  /** An assignment with one attempt on time and one late, and no grade. */
  async function submittedTwice(more: object = {}) {
    const assignment = await halfOff(more);
    await buildSubmission(built(), assignment, { fileName: "first.md" });
    built().test.clock.advance(2 * hourMs);
    const { submissionId } = await buildSubmission(built(), assignment, { fileName: "second.md" });
    const change = async (name: string, input: object) =>
      teach<SubmittedWork>(name, { submissionId, version: (await opened(submissionId)).version, ...input });
    return { assignment, submissionId, change };
  }

  test("a grade follows a new date, an extension and a new policy, with nothing to recalculate", async () => {
    const assignment = await halfOff();
    const { assignmentId, dueAt } = assignment;
    built().test.clock.advance(2 * hourMs);
    await buildGrade(built(), await buildSubmission(built(), assignment), { points: 10 });
    assert.equal(await pointsIn(assignment), 5);
    const later = built().test.clock.now() + hourMs;
    const changes: [object, number][] = [
      [{ dueAt: later }, 10],
      [{ dueAt, latePercent: 20 }, 8],
      [{ latePolicy: "none" }, 10],
      [{ latePolicy: "per_day", latePercent: 30 }, 7],
    ];
    for (const [at, [change, points]] of changes.entries()) {
      await teach("updateAssignment", { assignmentId, version: 2 + at, ...change });
      assert.equal(await pointsIn(assignment), points);
    }
    await buildExtension(built(), assignment, { dueAt: later });
    assert.equal(await pointsIn(assignment), 10);
  });

  test("graders can open and grade every attempt, and the best after deductions counts", async () => {
    const { assignment, submissionId, change } = await submittedTwice();
    const files = [await opened(submissionId), await opened(submissionId, 1)].map(
      ({ file }) => file?.fileName,
    );
    assert.deepEqual(files, ["second.md", "first.md"]);
    assert.partialDeepStrictEqual((await opened(submissionId)).attempts, [
      { fileCount: 1 },
      { fileCount: 1 },
    ]);
    await change("gradeSubmission", { points: 10 });
    await change("gradeSubmission", { attempt: 1, points: 8 });
    assert.equal(await pointsIn(assignment), 8);
    await change("gradeSubmission", { points: 10, waivesLateness: true });
    assert.equal(await pointsIn(assignment), 10);
    await assert.rejects(change("gradeSubmission", { attempt: 3, points: 1 }), /no such attempt/);
  });

  test("the latest counts if the instructor says so, and staff can choose another until they undo that", async () => {
    const { assignment, change } = await submittedTwice({
      countedAttempt: "latest",
      resubmission: "after_release",
    });
    await assert.rejects(change("chooseAttempt", { attempt: 1 }), /no points yet/);
    await change("gradeSubmission", { attempt: 1, points: 8 });
    await change("gradeSubmission", { points: 10 });
    assert.equal(await pointsIn(assignment), 5);
    await change("chooseAttempt", { attempt: 1 });
    assert.equal(await pointsIn(assignment), 8);
    await change("chooseAttempt", { attempt: null });
    assert.equal(await pointsIn(assignment), 5);
  });

  test("a later attempt needs no grade once an earlier one is chosen", async () => {
    const { assignment, change } = await submittedTwice();
    const toGrade = async () =>
      (
        await teach<{ counts: { toGrade: number } }>("listSubmissions", {
          assignmentId: assignment.assignmentId,
        })
      ).counts.toGrade;
    await change("gradeSubmission", { attempt: 1, points: 8 });
    assert.equal(await toGrade(), 1);
    await change("chooseAttempt", { attempt: 1 });
    assert.equal(await toGrade(), 0);
  });

  test("while names are hidden, graders get one attempt at a time, and no deduction", async () => {
    const { assignment, submissionId, change } = await submittedTwice({ isAnonymous: true });
    assert.deepEqual(await opened(submissionId, 1), await opened(submissionId));
    const { grade, attempts } = await change("gradeSubmission", { attempt: 1, points: 10 });
    assert.deepEqual([grade?.points, grade?.latePercent, grade?.attempts, attempts], [10, 0, [], []]);
    await assert.rejects(change("chooseAttempt", { attempt: 1 }), /once names are shown/);
    // The attempt that was on time comes next.
    await change("gradeSubmission", { points: 4 });
    assert.equal(await pointsIn(assignment), 5);
  });
});
