/** Late days and revisions, as the gradebook and the assignment's own page show them. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs, hourMs } from "#base/time-units.ts";
import type { GradeCell } from "#shared/grade-totals/schema.ts";
import { buildExtension, buildGrade, buildSubmission } from "../assignments/fixtures.ts";
import type { Assignment } from "../assignments/schema.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import { deskOf, setting } from "../assignments/testing.ts";
import { eachCourse } from "../courses/testing.ts";
import { sendFile } from "../materials/fixtures.ts";
import { materialsSlice } from "../materials/slice.ts";
import { observersSlice } from "../observers/slice.ts";
import type { GradeColumn, GradingScheme } from "./schema.ts";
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
    await teach("activities.deleteActivity", { activityId: essay.assignmentId });
  });

  test("they're spent in the order of due dates, and come back after an extension or an excuse", async () => {
    const { courseId } = built().course;
    const scheme = { method: "points", missing: "zero", showsTotal: true, letters: [], categories: [] };
    await teach("grades.updateGradingScheme", { courseId, version: 1, ...scheme, lateDays: 3 });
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

    await teach("grades.updateGradingScheme", { courseId, version: 2, ...scheme, lateDaysEach: 1 });
    assert.deepEqual([await pointsIn(third), (await own()).lateDaysLeft], [9, 2]);
    for (const { assignmentId } of [first, second, third])
      await teach("activities.deleteActivity", { activityId: assignmentId });
  });

  /** Starts over with two late days, and returns two assignments that are two days overdue. */
  async function overdue(first: object = {}, categories: object[] = []) {
    const { courseId } = built().course;
    const book = await built().test.must<{ scheme: GradingScheme; columns: GradeColumn[] }>(
      built().people.instructor.token,
      "grades.getGradebook",
      { courseId },
    );
    for (const { columnId } of book.columns)
      await teach("activities.deleteActivity", { activityId: columnId });
    const method = categories.length === 0 ? "points" : "weighted";
    const scheme = {
      method,
      missing: "zero",
      showsTotal: true,
      letters: [],
      lateDays: 2,
      lateDaysEach: null,
    };
    const saved = await teach("grades.updateGradingScheme", {
      courseId,
      version: book.scheme.version,
      ...scheme,
      categories,
    });
    const categoryId = (saved as unknown as GradingScheme).categories.at(-1)?.categoryId;
    const works = [
      await dueIn(hourMs, { title: "First", categoryId, ...first }),
      await dueIn(2 * hourMs, { title: "Second" }),
    ] as const;
    return { works, pass: () => built().test.clock.advance(dayMs + 4 * hourMs) };
  }

  test("work takes none if its grade was entered in the gradebook, if it has no weight, or if it deducts nothing anymore", async () => {
    const { course, people } = built();
    const weights = [100, 0].map((weight) => ({ title: `Worth ${weight}`, weight, dropLowest: 0 }));
    const cell = { studentId: people.student.id, version: 1, points: 7, excused: false };
    const ways: [object[], (first: Assignment) => Promise<unknown>][] = [
      [
        [],
        ({ assignmentId: columnId }) =>
          teach("grades.setGradeCells", { courseId: course.courseId, cells: [{ ...cell, columnId }] }),
      ],
      [
        [],
        ({ assignmentId: activityId }) =>
          teach("activities.updateActivity", { activityId, latePolicy: "none" }),
      ],
      [weights, async () => undefined],
    ];
    for (const [categories, change] of ways) {
      const { works, pass } = await overdue({}, categories);
      pass();
      for (const work of works) await grade(work, 10);
      await change(works[0]);
      assert.equal(await pointsIn(works[1]), 10);
    }
  });

  test("a revision takes its days before it's graded", async () => {
    const { works, pass } = await overdue({ resubmission: "after_release" });
    await grade(works[0], 5);
    pass();
    await buildSubmission(built(), works[0]);
    assert.equal((await deskOf(built(), works[1]).mine()).terms.latePercentNow, 20);
  });

  test("students are told what submitting costs their other work, and nothing is submitted until they have seen it", async () => {
    const { works, pass } = await overdue({ acceptsText: true });
    pass();
    await grade(works[1], 10);
    const desk = deskOf(built(), works[0]);
    const otherWork = [
      {
        activityId: works[1].assignmentId,
        title: "Second",
        latePercentBefore: 0,
        latePercent: 20,
        latePointsBefore: null,
        latePoints: null,
      },
    ];
    assert.deepEqual((await desk.mine()).terms.lateCost, {
      latePercent: 0,
      latePoints: null,
      lateDays: 2,
      otherWork,
    });
    const { version } = await desk.write("Peat is wet.", 0);
    assert.match(
      await desk.code("submitDraft", { version, seenLatePercent: 0, seenLateDays: 1 }),
      /^late_now: .* other work/,
    );
    assert.equal(await desk.code("submitDraft", { version, seenLatePercent: 0, seenLateDays: 2 }), "done");
    assert.equal(await pointsIn(works[1]), 8);
  });

  test("they're also told if only an earlier attempt at their other work loses points", async () => {
    const { works, pass } = await overdue();
    const other = await dueIn(2 * hourMs, { latePolicy: "fixed", resubmission: "after_release" });
    pass();
    await grade(other, 10);
    pass();
    await buildSubmission(built(), other);
    await buildExtension(built(), works[0], { dueAt: built().test.clock.now() + hourMs });
    built().test.clock.advance(2 * hourMs);
    const { lateCost } = (await deskOf(built(), works[0]).mine()).terms;
    assert.deepEqual(
      lateCost?.otherWork.map((each) => [each.latePercentBefore, each.latePercent]),
      [[0, 10]],
    );
    await buildSubmission(built(), works[0]);
    assert.equal(await pointsIn(other), 9);
  });

  test("after a withdrawal, they're told of the days that their earlier attempts take again", async () => {
    const { works, pass } = await overdue({ latePolicy: "fixed", withdrawal: "until_graded" });
    pass();
    for (const _ of ["first", "second"]) await buildSubmission(built(), works[0]);
    const desk = deskOf(built(), works[0]);
    await desk.withdraw(2);
    pass();
    const told = (await desk.mine()).terms.lateCost?.lateDays;
    await buildSubmission(built(), works[0]);
    assert.deepEqual([told, (await desk.mine()).terms.lateDays?.spent], [2, 2]);
  });

  test("staff are asked before a waiver, or work that they submit for a student, moves late days", async () => {
    const { works, pass } = await overdue();
    const { instructor, student } = built().people;
    const { assignmentId } = works[0];
    pass();
    await grade(works[1], 10);
    async function changesSecondTo(points: number, name: string, input: object) {
      await assert.rejects(
        teach(name, { ...input, seenGradeChanges: "none" }),
        /no grades have changed/,
        name,
      );
      await teach(name, input);
      assert.equal(await pointsIn(works[1]), points);
    }
    const uploadId = await sendFile(built(), instructor, "mailed.md", Buffer.from("Peat is wet."));
    await changesSecondTo(8, "assignments.submitForStudent", {
      assignmentId,
      studentId: student.id,
      uploadId,
      reason: "By email",
    });
    const given = {
      submissionId: (await deskOf(built(), works[0]).mine()).submission?.submissionId,
      points: 7,
    };
    await teach("assignments.gradeSubmission", { ...given, version: 1, waivesLateness: true });
    await changesSecondTo(10, "assignments.releaseGrades", { assignmentId });
    await changesSecondTo(8, "assignments.gradeSubmission", { ...given, version: 2, reason: "No excuse" });
  });
});
