/** Late deductions after dates have moved: the preview of changed grades, and the recalculation. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { hourMs } from "#base/time-units.ts";
import { eachCourse } from "../../courses/testing.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { buildExtension, buildGrade, buildSubmission } from "../fixtures.ts";
import type { GradeChange } from "../grading/grading-schema.ts";
import { assignmentsSlice } from "../slice.ts";
import type { SubmittedWork } from "../submissions/submission-schema.ts";
import { setting } from "../testing.ts";

interface Preview {
  readonly version: number;
  readonly changes: number;
  readonly releasedChanges: number;
  readonly items: readonly {
    readonly studentName: string;
    readonly latePercentBefore: number;
    readonly latePercent: number;
    readonly pointsBefore: number;
    readonly points: number;
  }[];
}

eachCourse("late deductions", [materialsSlice, assignmentsSlice], (built) => {
  const teach = <Output>(name: string, input: object) =>
    built().test.must<Output>(built().people.instructor.token, `assignments.${name}`, { ...input });

  test("a due date that moves after grading gives points back, once the instructor says so", async () => {
    const { test: kernel, people } = built();
    const now = kernel.clock.now();
    const late = { latePolicy: "fixed", latePercent: 20 };
    const assignment = await setting(built(), { ...late, dueAt: now + hourMs });
    const { assignmentId } = assignment;
    const preview = () => teach<Preview>("previewLateDeductions", { assignmentId });
    kernel.clock.advance(2 * hourMs);
    const mine = await buildSubmission(built(), assignment);
    await buildGrade(built(), mine, { points: 10 });
    const theirs = await buildSubmission(built(), assignment, { as: "classmate" });
    const waived = { submissionId: theirs.submissionId, points: 10, version: 1, waivesLateness: true };
    await teach("gradeSubmission", waived);
    await teach("releaseGrades", { assignmentId });
    assert.equal((await preview()).changes, 0);

    await teach("updateAssignment", { assignmentId, version: 2, dueAt: now + 24 * hourMs });
    const seen = await preview();
    const { name } = people.student;
    const change = { latePercentBefore: 20, latePercent: 0, pointsBefore: 8, points: 10 };
    assert.deepEqual(
      [seen.changes, seen.releasedChanges, seen.items.map(({ studentName }) => studentName)],
      [1, 1, [name]],
    );
    assert.deepEqual({ ...seen.items[0], ...change }, seen.items[0]);

    const stale = await kernel.call(people.instructor.token, "assignments.recalculateLateDeductions", {
      assignmentId,
      version: 2,
    });
    assert("failure" in stale && stale.failure.code === "stale_version");
    const before = (await kernel.events()).at(-1)?.position ?? 0;
    const done = await teach("recalculateLateDeductions", { assignmentId, version: seen.version });
    assert.deepEqual(done, { assignmentId, changed: 1, remaining: 0 });
    assert.deepEqual(
      (await kernel.events(before)).map(({ type }) => type),
      ["grade.changed"],
    );
    const { submissionId } = mine;
    const { grade } = (await teach<{ work: SubmittedWork }>("getSubmission", { submissionId })).work;
    assert.deepEqual([grade?.points, grade?.latePercent, grade?.lateDueAt], [10, 0, null]);
    const history = await teach<{ items: GradeChange[] }>("getGradeHistory", { submissionId });
    const { kind, pointsBefore, points } = history.items[0] as GradeChange;
    assert.deepEqual([kind, pointsBefore, points], ["lateness", 8, 10]);

    await teach("updateAssignment", { assignmentId, version: 3, dueAt: now + hourMs });
    assert.deepEqual(
      (await preview()).items.map(({ studentName, points: left }) => [studentName, left]),
      [[name, 8]],
      "what a grader waived stays waived",
    );
  });

  test("while names are hidden, nobody can find out who was late by moving the due date", async () => {
    const { test: kernel } = built();
    const now = kernel.clock.now();
    const late = { latePolicy: "fixed", latePercent: 20, isAnonymous: true };
    const assignment = await setting(built(), { ...late, dueAt: now + hourMs });
    const { assignmentId } = assignment;
    kernel.clock.advance(2 * hourMs);
    await buildGrade(built(), await buildSubmission(built(), assignment), { points: 10 });
    await teach("updateAssignment", { assignmentId, version: 2, dueAt: now + 24 * hourMs });
    const { changes, items, version } = await teach<Preview>("previewLateDeductions", { assignmentId });
    assert.deepEqual([changes, items], [0, []]);
    const done = await teach("recalculateLateDeductions", { assignmentId, version });
    assert.deepEqual(done, { assignmentId, changed: 0, remaining: 0 });

    await teach("releaseGrades", { assignmentId });
    const seen = await teach<Preview>("previewLateDeductions", { assignmentId });
    assert.deepEqual(
      seen.items.map(({ pointsBefore, points }) => [pointsBefore, points]),
      [[8, 10]],
      "with the names the recalculation is offered",
    );
  });

  test("an extension that is granted after grading counts like a date that moves", async () => {
    const { test: kernel } = built();
    const now = kernel.clock.now();
    const late = { latePolicy: "per_day", latePercent: 10, dueAt: now + hourMs };
    const assignment = await setting(built(), late);
    const { assignmentId } = assignment;
    kernel.clock.advance(2 * hourMs);
    await buildGrade(built(), await buildSubmission(built(), assignment), { points: 10 });
    await buildExtension(built(), assignment, { dueAt: now + 24 * hourMs });
    const { items } = await teach<Preview>("previewLateDeductions", { assignmentId });
    assert.deepEqual(
      items.map(({ pointsBefore, points }) => [pointsBefore, points]),
      [[9, 10]],
    );
  });
});
