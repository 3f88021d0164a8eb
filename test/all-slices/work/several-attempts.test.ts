/** What staff see and are asked when a grade comes from an earlier attempt, or from late days that other work can take. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import { buildGrade, buildSubmission } from "#slices/assignments/fixtures.ts";
import type { Assignment } from "#slices/assignments/schema.ts";
import { deskOf, setting } from "#slices/assignments/testing.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";

const used = slices.filter(({ name }) => ["observers", "materials", "assignments", "grades"].includes(name));
const asking = { seenGradeChanges: "none" };

eachCourse("grades from several attempts and shared late days", used, (built) => {
  const call = <Name extends OperationName>(name: Name, input: InputOf<Name>, as: Persona = "instructor") =>
    built().test.must<OutputOf<Name>>(built().people[as].token, name, input as JsonObject);
  const open = (submissionId: string) => call("assignments.getSubmission", { submissionId });
  async function grade(submissionId: string, given: Partial<InputOf<"assignments.gradeSubmission">>) {
    const { version } = (await open(submissionId)).work;
    await call("assignments.gradeSubmission", { submissionId, version, reason: "Read it", ...given });
  }
  async function submitAndRelease(assignment: Assignment, given: Parameters<typeof grade>[1]) {
    const { submissionId } = await buildSubmission(built(), assignment);
    await grade(submissionId, given);
    await call("assignments.releaseGrades", { assignmentId: assignment.assignmentId });
    return submissionId;
  }
  async function pointsIn({ assignmentId, courseId }: Assignment) {
    const { cells } = await call("grades.getStudentGrades", { courseId }, "student");
    return cells.find(({ columnId }) => columnId === assignmentId)?.points;
  }
  /** Names stay hidden after a release as long as a classmate's work waits for its grade. */
  async function anonymous(settings: object) {
    const assignment = await setting(built(), { isAnonymous: true, ...settings });
    await buildSubmission(built(), assignment, { as: "classmate" });
    return assignment;
  }
  const lateBy = (hours: number) =>
    ({ dueAt: built().test.clock.now() - hours * hourMs, latePolicy: "fixed", latePercent: 50 }) as const;

  test("the preview of a deduction shows the attempt that counts", async () => {
    const essay = await setting(built(), { resubmission: "after_release" });
    const added = { activityId: essay.assignmentId, title: "No source", points: 1 };
    const { deductionId } = await call("assignments.addDeduction", added);
    await submitAndRelease(essay, { points: 9, deductionIds: [deductionId] });
    await submitAndRelease(essay, { points: 5 });
    assert.partialDeepStrictEqual(await call("assignments.previewDeduction", { deductionId, points: 2 }), {
      items: [{ pointsBefore: 8, points: 7 }],
      releasedMoves: 1,
    });
  });

  test("while names are hidden, a regrade goes to the attempt that counts", async () => {
    const essay = await anonymous({ resubmission: "after_release" });
    await submitAndRelease(essay, { points: 9 });
    const submissionId = await submitAndRelease(essay, { points: 5 });
    assert.equal((await open(submissionId)).work.grade?.points, 9);
    await grade(submissionId, { points: 7 });
    assert.equal(await pointsIn(essay), 7);
  });

  test("while names are hidden, grading again keeps a waiver", async () => {
    const essay = await anonymous(lateBy(1));
    await grade(await submitAndRelease(essay, { points: 9, waivesLateness: true }), { points: 8 });
    assert.equal(await pointsIn(essay), 8);
  });

  test("staff are asked before a make-up or anonymous work moves late days", async () => {
    const { courseId } = built().course;
    const scheme = { method: "points", missing: "zero", showsTotal: false } as const;
    await call("grades.updateGradingScheme", {
      courseId,
      version: 1,
      ...scheme,
      letters: [],
      categories: [],
      lateDays: 1,
    });
    const [first, second] = [await setting(built(), lateBy(3)), await setting(built(), lateBy(2))];
    for (const essay of [first, second]) await submitAndRelease(essay, { points: 8 });

    const { columnId } = await call("grades.addGradeColumn", { courseId, title: "Oral exam", pointsMax: 10 });
    const cell = { columnId, studentId: built().people.student.id, excused: false };
    await call("grades.setGradeCells", { courseId, cells: [{ ...cell, version: 1, points: 7 }] });
    const replaces = { rule: "make_up" as const, activityIds: [first.assignmentId] };
    await assert.rejects(
      call("grades.updateGradeColumn", { courseId, columnId, replaces, ...asking }),
      /no grades have changed/,
    );
    await call("grades.updateGradeColumn", { courseId, columnId, replaces });
    const cleared = { courseId, cells: [{ ...cell, version: 2, points: null }], reason: "Wrong student" };
    await assert.rejects(call("grades.setGradeCells", { ...cleared, ...asking }), /no grades have changed/);

    const { assignmentId: activityId } = await anonymous(lateBy(1));
    const dueAt = built().test.clock.now() - dayMs;
    await assert.rejects(
      call("activities.updateActivity", { activityId, dueAt, ...asking }),
      /no grades have changed/,
    );
  });

  test("a student can't end the choice of an attempt, and their new attempt waits for a grader", async () => {
    const essay = await setting(built(), { resubmission: "after_release", withdrawal: "until_graded" });
    await submitAndRelease(essay, { points: 5 });
    const submissionId = await submitAndRelease(essay, { points: 9 });
    const choice = { submissionId, attempt: 1, version: (await open(submissionId)).work.version };
    await assert.rejects(
      call("assignments.chooseAttempt", { ...choice, ...asking }),
      /no grades have changed/,
    );
    await call("assignments.chooseAttempt", choice);
    await buildSubmission(built(), essay);
    assert.deepEqual([await pointsIn(essay), (await open(submissionId)).queue], [5, "to_grade"]);
    await deskOf(built(), essay).withdraw(3);
    assert.equal(await pointsIn(essay), 5);
    await grade(submissionId, { points: 6 });
    assert.equal(await pointsIn(essay), 6, "the grade that still counts can be corrected");
  });

  test("changing the maximum and back loses nothing: not in scores, deductions or entered grades", async () => {
    const { courseId } = built().course;
    const [graded, entered] = [
      await setting(built(), { pointsMax: 100 }),
      await setting(built(), { pointsMax: 100 }),
    ];
    const added = { activityId: graded.assignmentId, title: "No source", points: 0.1 };
    const { deductionId } = await call("assignments.addDeduction", added);
    await submitAndRelease(graded, { points: 87.4, deductionIds: [deductionId] });
    const cell = { columnId: entered.assignmentId, studentId: built().people.student.id, excused: false };
    await call("grades.setGradeCells", { courseId, cells: [{ ...cell, version: 1, points: 87.3 }] });
    await call("assignments.releaseGrades", { assignmentId: entered.assignmentId });
    for (const essay of [graded, entered]) {
      const { assignmentId, version } = essay;
      await call("assignments.updateAssignment", { assignmentId, version, pointsMax: 1 });
      assert.equal(await pointsIn(essay), 0.87);
      await call("assignments.updateAssignment", { assignmentId, version: version + 1, pointsMax: 100 });
      assert.equal(await pointsIn(essay), 87.3);
    }
    const listed = await call("assignments.listDeductions", { activityId: graded.assignmentId });
    assert.partialDeepStrictEqual(listed, { items: [{ points: 0.1 }] });
  });

  test("two graders stay blind for a revision, and lose no grade by opening another attempt", async () => {
    const essay = await setting(built(), {});
    await call("assignments.updateGrading", {
      assignmentId: essay.assignmentId,
      version: 0,
      workflow: "double_blind",
    });
    const submission = await buildSubmission(built(), essay);
    const { submissionId } = submission;
    await buildGrade(built(), submission, { points: 5 });
    await buildSubmission(built(), essay);
    await grade(submissionId, { points: 9 });
    const { provisionalGrades } = await call("assignments.getSubmission", { submissionId }, "assistant");
    assert.deepEqual(
      provisionalGrades.map(({ points }) => points),
      [5],
    );
    await assert.rejects(grade(submissionId, { attempt: 1, points: 4 }), /later attempt/);
    const { version } = await buildGrade(built(), submission, { points: 8 });
    await assert.rejects(
      call("assignments.agreeGrade", { submissionId, version, attempt: 1, points: 1 }),
      /hasn't graded this attempt/,
    );
  });

  const criterionOf = (best: number) => ({
    title: `Out of ${best}`,
    levels: [best, 0].map((points) => ({ title: `${points}`, points })),
  });
  /** Makes these the criteria, and returns them with the choice of their best levels. */
  async function setCriteria(
    { assignmentId }: Assignment,
    criteria: InputOf<"assignments.setRubric">["criteria"],
  ) {
    const { version } = await call("assignments.getRubric", { assignmentId });
    const rubric = await call("assignments.setRubric", {
      assignmentId,
      version,
      criteria,
      takesPoints: true,
    });
    if (rubric.state === "proposed")
      await call("assignments.applyRubric", { assignmentId, version: rubric.version });
    await built().test.kernel.settle();
    const levels = rubric.criteria.flatMap(({ criterionId, levels: [best] }) =>
      best ? { criterionId, levelId: best.levelId } : [],
    );
    return { criteria: rubric.criteria, levels };
  }

  test("after a rubric is replaced, work waits until each attempt is graded again, whatever the student does", async () => {
    const essay = await setting(built(), { resubmission: "after_release", withdrawal: "until_graded" });
    const { levels } = await setCriteria(essay, [criterionOf(10)]);
    await submitAndRelease(essay, { levels });
    const submissionId = await submitAndRelease(essay, { levels });
    const next = await setCriteria(essay, [criterionOf(10)]);
    await buildSubmission(built(), essay);
    await deskOf(built(), essay).withdraw(3);
    for (const attempt of [2, 1]) {
      assert.partialDeepStrictEqual(await open(submissionId), { queue: "to_grade", work: { attempt } });
      await grade(submissionId, { levels: next.levels.map((level) => ({ ...level, points: 5 })) });
    }
    assert.deepEqual([await pointsIn(essay), (await open(submissionId)).queue], [5, null]);
  });

  test("names stay hidden while released work waits to be graded with a new rubric", async () => {
    const essay = await setting(built(), { isAnonymous: true });
    const { submissionId } = await buildSubmission(built(), essay);
    await grade(submissionId, { levels: (await setCriteria(essay, [criterionOf(10)])).levels });
    await setCriteria(essay, [criterionOf(10)]);
    await call("assignments.releaseGrades", { assignmentId: essay.assignmentId });
    assert.equal((await open(submissionId)).grading.hidesNames, true);
  });

  test("points between levels are scaled with their own criterion", async () => {
    const essay = await setting(built(), {});
    const { criteria, levels } = await setCriteria(essay, [criterionOf(4), criterionOf(6)]);
    await submitAndRelease(essay, { levels: levels.map((level) => ({ ...level, points: 3 })) });
    const withSecondDoubled = criteria.map((criterion, at) => ({
      ...criterion,
      levels: criterion.levels.map((level) => ({ ...level, points: level.points * (at + 1) })),
    }));
    await setCriteria(essay, withSecondDoubled);
    assert.equal(await pointsIn(essay), 9);
  });
});
