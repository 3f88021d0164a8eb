/** Late days and revisions, as the gradebook and the assignment's own page show them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs, hourMs } from "#base/time-units.ts";
import { buildExtension, buildGrade, buildSubmission } from "../assignments/fixtures.ts";
import type { Assignment } from "../assignments/schema.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import { deskOf, setting } from "../assignments/testing.ts";
import { eachCourse } from "../courses/testing.ts";
import { materialsSlice } from "../materials/slice.ts";
import { observersSlice } from "../observers/slice.ts";
import type { GradeCell } from "./schema.ts";
import { gradesSlice } from "./slice.ts";

eachCourse("late days", [observersSlice, materialsSlice, assignmentsSlice, gradesSlice], (built) => {
  const teach = (name: string, input: object) =>
    built().test.must(built().people.instructor.token, name, { ...input });
  const own = () =>
    built().test.must<{ cells: GradeCell[]; lateDaysLeft: number | null }>(
      built().people.student.token,
      "grades.getStudentGrades",
      {
        courseId: built().course.courseId,
      },
    );
  const dueIn = (ms: number, rest: object = {}) =>
    setting(built(), {
      latePolicy: "per_day",
      latePercent: 10,
      dueAt: built().test.clock.now() + ms,
      ...rest,
    });
  async function grade(assignment: Assignment, points: number) {
    await buildGrade(built(), await buildSubmission(built(), assignment), { points });
    await teach("assignments.releaseGrades", { assignmentId: assignment.assignmentId });
  }
  /** Fails if the two pages disagree. */
  async function pointsIn(assignment: Assignment) {
    const { points } =
      (await own()).cells.find(({ columnId }) => columnId === assignment.assignmentId) ?? assert.fail();
    assert.equal((await deskOf(built(), assignment).mine()).submission?.grade?.points, points);
    return points;
  }

  test("a late revision never gets less than the work earned on time", async () => {
    const essay = await dueIn(hourMs, {
      latePolicy: "fixed",
      latePercent: 50,
      resubmission: "after_release",
    });
    await grade(essay, 8);
    built().test.clock.advance(2 * hourMs);
    for (const points of [10, 9]) {
      await grade(essay, points);
      assert.equal(await pointsIn(essay), 8);
    }
    const scheme = { method: "points", missing: "zero", showsTotal: true, letters: [], categories: [] };
    await teach("grades.updateGradingScheme", {
      courseId: built().course.courseId,
      version: 1,
      ...scheme,
      lateDays: 3,
    });
    await grade(essay, 7);
    assert.deepEqual(
      [await pointsIn(essay), (await own()).lateDaysLeft],
      [8, 3],
      "no late day is wasted on it",
    );
    await teach("activities.deleteActivity", { activityId: essay.assignmentId });
  });

  test("they're spent in the order of due dates, and come back after an extension or an excuse", async () => {
    const { courseId } = built().course;
    const scheme = { method: "points", missing: "zero", showsTotal: true, letters: [], categories: [] };
    await teach("grades.updateGradingScheme", { courseId, version: 2, ...scheme, lateDays: 3 });
    const [first, second, third] = [await dueIn(hourMs), await dueIn(2 * hourMs), await dueIn(3 * hourMs)];
    built().test.clock.advance(dayMs + 4 * hourMs);
    assert.equal((await deskOf(built(), third).mine()).terms.latePercentNow, 0);
    await grade(third, 10);
    assert.deepEqual([await pointsIn(third), (await own()).lateDaysLeft], [10, 1]);
    await grade(second, 10);
    await grade(first, 10);
    const all = async () => [await pointsIn(first), await pointsIn(second), await pointsIn(third)];
    assert.deepEqual(await all(), [10, 9, 8]);

    await buildExtension(built(), first, { dueAt: built().test.clock.now() + dayMs });
    assert.deepEqual(await all(), [10, 10, 9]);
    const excuse = {
      columnId: second.assignmentId,
      studentId: built().people.student.id,
      version: 1,
      points: null,
      excused: true,
    };
    await teach("grades.setGradeCells", { courseId, cells: [excuse] });
    assert.deepEqual([await pointsIn(third), (await own()).lateDaysLeft], [10, 1]);

    await teach("grades.updateGradingScheme", { courseId, version: 3, ...scheme, lateDaysEach: 1 });
    assert.deepEqual([await pointsIn(third), (await own()).lateDaysLeft], [9, 2]);
  });
});
