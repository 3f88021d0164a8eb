/** Make-ups and finals that replace other work, from the setting to what students owe and get. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import type { GradeCell, GradeTotal } from "#shared/grade-totals/schema.ts";
import type { CourseActivity } from "#slices/activities/schema.ts";
import { standingIn } from "#slices/activities/testing.ts";
import { setting } from "#slices/assignments/testing.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import type { GradeColumn } from "#slices/grades/schema.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("work that replaces other work", used, (built) => {
  const call = <Output>(name: string, input: JsonObject, who: Persona = "instructor") =>
    built().test.must<Output>(built().people[who].token, name, input);
  const inCourse = <Output>(name: string, input: JsonObject = {}, who?: Persona) =>
    call<Output>(name, { courseId: built().course.courseId, ...input }, who);
  const update = (activityId: string, changes: JsonObject, who?: Persona) =>
    call<CourseActivity>("activities.updateActivity", { activityId, ...changes }, who);
  const grades = (who: Persona) =>
    inCourse<{ cells: GradeCell[]; total: GradeTotal }>("grades.getStudentGrades", {}, who);
  const totals = async () => [
    (await grades("student")).total.percent,
    (await grades("classmate")).total.percent,
  ];
  const column = async (title: string, pointsMax = 10) =>
    (await inCourse<GradeColumn>("grades.addGradeColumn", { title, pointsMax })).columnId;
  const enter = async (columnId: string, who: Persona, points: number) => {
    await inCourse("grades.setGradeCells", {
      cells: [{ columnId, studentId: built().people[who].id, version: 1, points, excused: false }],
    });
    await inCourse("grades.updateGradeColumn", { columnId, releasesEntered: true });
  };
  const makeUpFor = (id: string) => ({ replaces: { rule: "make_up", activityIds: [id] } });
  const ifBetterThan = (...activityIds: string[]) => ({ replaces: { rule: "if_better", activityIds } });
  async function trash(...ids: string[]) {
    for (const activityId of ids) await call("activities.deleteActivity", { activityId });
  }

  test("a duplicate for one student is offered as a make-up, and then they don't owe the original", async () => {
    const scheme = { method: "points", missing: "zero", showsTotal: true, letters: [], categories: [] };
    await inCourse("grades.updateGradingScheme", { version: 1, ...scheme });
    const { assignmentId: exam } = await setting(built(), { dueAt: built().test.clock.now() + hourMs });
    const duplicate = await call<CourseActivity>("activities.duplicateActivity", { activityId: exam });
    const copy = duplicate.activityId;
    assert.equal(duplicate.suggestedOriginal, null);
    const assignTo = {
      everyoneElse: false,
      assignees: [{ kind: "student", id: built().people.classmate.id }],
    };
    assert.equal((await update(copy, { assignTo })).suggestedOriginal?.activityId, exam);
    assert.equal((await update(copy, makeUpFor(exam))).suggestedOriginal, null);
    assert.equal((await standingIn(built(), exam, "classmate")).isDone, false, "a draft replaces nothing");

    await enter(exam, "student", 10);
    await assert.rejects(update(copy, { published: true }, "assistant"), /only an instructor/);
    await update(copy, { published: true });
    await enter(copy, "classmate", 10);
    built().test.clock.advance(2 * hourMs);
    assert.deepEqual(await totals(), [100, 100]);
    const { state, isMissing, isDone } = await standingIn(built(), exam, "classmate");
    assert.deepEqual([state, isMissing, isDone], ["excused", false, true]);
    const cell = (await grades("classmate")).cells.find(({ columnId }) => columnId === exam);
    assert.deepEqual([cell?.fate, cell?.replacedBy, cell?.isExcused], ["made_up", copy, false]);

    await enter(exam, "classmate", 2);
    await inCourse("grades.updateGradeColumn", { columnId: copy, posted: false });
    assert.deepEqual(
      await totals(),
      [100, null],
      "the original doesn't count while the make-up's column is hidden",
    );
    await inCourse("grades.updateGradeColumn", { columnId: copy, posted: true });
    const cleared = {
      columnId: exam,
      studentId: built().people.classmate.id,
      version: 2,
      points: null,
      excused: false,
    };
    await inCourse("grades.setGradeCells", { cells: [cleared] });

    await trash(copy);
    assert.deepEqual(await totals(), [100, 0]);
    await call("activities.restoreActivity", { activityId: copy });
    assert.deepEqual(await totals(), [100, 100]);
    await trash(exam);
    assert.deepEqual(await totals(), [null, 100]);
    await trash(copy);
  });

  test("a student with a make-up for a peer review doesn't owe the review", async () => {
    const { assignmentId } = await setting(built(), { dueAt: built().test.clock.now() + hourMs });
    const round = {
      assignmentId,
      title: "Review",
      version: 0,
      reviewsEach: 1,
      days: 7,
      anonymous: true,
      points: 5,
    };
    const { roundId: review } = await call<{ roundId: string }>("reviews.setReviewRound", round);
    const oral = await column("Oral review");
    await update(oral, makeUpFor(review));
    await enter(oral, "student", 10);
    assert.equal((await standingIn(built(), review, "student")).isDone, true);
    assert.equal((await standingIn(built(), review, "classmate")).isDone, false);
    await trash(oral, assignmentId);
  });

  test("a peer review is only missing, and a 0 for that only counts, while its assignment was owed", async () => {
    const { test: school, people } = built();
    const { assignmentId } = await setting(built(), { dueAt: school.clock.now() + hourMs });
    const round = {
      assignmentId,
      title: "Review",
      version: 0,
      reviewsEach: 1,
      days: 1,
      anonymous: true,
      points: 5,
    };
    const { roundId: review } = await call<{ roundId: string }>("reviews.setReviewRound", round);
    school.clock.advance(26 * hourMs);
    const cellOf = async (who: Persona) =>
      (await grades(who)).cells.find(({ columnId }) => columnId === review);
    const set = (columnId: string, version: number, cell: JsonObject) =>
      inCourse("grades.setGradeCells", {
        cells: [{ columnId, studentId: people.student.id, version, ...cell }],
      });
    for (const id of [assignmentId, review])
      await set(id, 1, { points: 0, excused: false, isForMissing: true });
    assert.equal((await cellOf("student"))?.points, 0);
    await set(assignmentId, 2, { points: null, excused: true });
    assert.partialDeepStrictEqual(await cellOf("student"), { points: null, isMissing: false });

    assert.equal((await cellOf("classmate"))?.isMissing, true);
    const exam = await column("Exam");
    await enter(exam, "classmate", 9);
    await update(assignmentId, makeUpFor(exam));
    assert.equal((await cellOf("classmate"))?.isMissing, false);
    assert.equal((await grades("classmate")).total.percent, 90);
    await trash(exam, assignmentId);
  });

  test("a make-up also ends the zeros for the missed work's peer review, and for that of an earlier make-up", async () => {
    const { test: school, people } = built();
    const ids: string[] = [];
    for (const title of ["Review", "Second review"]) {
      const { assignmentId } = await setting(built(), { dueAt: school.clock.now() + hourMs });
      const round = { assignmentId, title, version: 0, reviewsEach: 1, days: 1, anonymous: true, points: 5 };
      ids.push(assignmentId, (await call<{ roundId: string }>("reviews.setReviewRound", round)).roundId);
    }
    const [original = "", , firstMakeUp = ""] = ids;
    school.clock.advance(26 * hourMs);
    const zero = { studentId: people.student.id, version: 1, points: 0, excused: false, isForMissing: true };
    await inCourse("grades.setGradeCells", { cells: ids.map((columnId) => ({ ...zero, columnId })) });
    const assignTo = { everyoneElse: false, assignees: [{ kind: "student", id: people.student.id }] };
    await update(firstMakeUp, { ...makeUpFor(original), assignTo });
    const oral = await column("Oral");
    await update(oral, makeUpFor(original));
    await enter(oral, "student", 9);
    assert.equal((await grades("student")).total.percent, 90);
    await trash(oral, firstMakeUp, original);
  });

  test("a make-up for the whole class only counts for students who take it, and is never missing", async () => {
    const exam = await column("Exam", 100);
    const { assignmentId: retake } = await setting(built(), { dueAt: built().test.clock.now() + hourMs });
    await inCourse("grades.updateGradeColumn", { columnId: retake, ...makeUpFor(exam) });
    for (const who of ["student", "classmate"] as const) await enter(exam, who, 60);
    await enter(retake, "student", 9);
    built().test.clock.advance(2 * hourMs);
    assert.deepEqual(await totals(), [90, 60]);
    assert.equal((await standingIn(built(), retake, "classmate")).isMissing, false);
    await trash(exam, retake);
  });

  test("a final replaces a lower midterm, and students don't learn of a hidden one", async () => {
    const [midterm, hidden, final] = [
      await column("Midterm"),
      await column("Hidden"),
      await column("Final", 30),
    ];
    await inCourse("grades.updateGradeColumn", { columnId: hidden, posted: false });
    await update(final, ifBetterThan(midterm, hidden));
    await enter(midterm, "student", 2);
    await enter(midterm, "classmate", 10);
    for (const who of ["student", "classmate"] as const) await enter(final, who, 24);
    assert.deepEqual(await totals(), [80, 85]);
    assert.ok(!JSON.stringify(await grades("student")).includes(hidden));
    await trash(midterm, hidden, final);
  });

  test("make-ups can't form a chain or a circle, even through the trash", async () => {
    const [exam, second, third] = [await column("First"), await column("Second"), await column("Third")];
    await assert.rejects(update(exam, makeUpFor(exam)), /Choose other graded work/);
    await update(second, makeUpFor(exam));
    await assert.rejects(update(third, makeUpFor(second)), /Choose its original/);
    await assert.rejects(update(exam, ifBetterThan(second)), /Choose its original/);
    await trash(second);
    await assert.rejects(update(exam, makeUpFor(third)), /can't be a make-up/);
  });
});
