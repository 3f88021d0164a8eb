/** From a gradebook to the registrar's file: curves, overrides, the record, and what changes afterward. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { gradebookFacts } from "#contributions/gradebook.ts";
import type { CourseGrade, GradeCell, GradeTotal } from "#shared/grade-totals/schema.ts";
import { buildGrade, buildSubmission } from "#slices/assignments/fixtures.ts";
import { assignmentsSlice } from "#slices/assignments/slice.ts";
import { setting } from "#slices/assignments/testing.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import { observersSlice } from "#slices/observers/slice.ts";
import type { GradeColumn } from "../schema.ts";
import { gradesSlice } from "../slice.ts";
import type { Finding } from "./finding-schema.ts";

interface Grades {
  readonly cells: readonly GradeCell[];
  readonly total: GradeTotal;
}

eachCourse("final grades", [observersSlice, materialsSlice, assignmentsSlice, gradesSlice], (built) => {
  const call = <Output>(name: string, input: object = {}, who: Persona = "instructor") =>
    built().test.must<Output>(built().people[who].token, `grades.${name}`, {
      courseId: built().course.courseId,
      ...input,
    });
  const own = () => call<Grades>("getStudentGrades", {}, "student");
  async function row() {
    type Row = Grades & { student: { personId: string }; finalized: CourseGrade | null };
    const { items } = await call<{ items: Row[] }>("listGradebookRows");
    return items.find(({ student }) => student.personId === built().people.student.id) ?? assert.fail();
  }
  const cellIn = ({ cells }: Grades, id: string) =>
    cells.find(({ columnId }) => columnId === id) ?? assert.fail();
  async function enter(columnId: string, points: number) {
    const { version } = cellIn(await row(), columnId);
    await call("setGradeCells", {
      cells: [{ columnId, studentId: built().people.student.id, version, points, excused: false }],
    });
  }
  const column = async (title: string) =>
    (await call<GradeColumn>("addGradeColumn", { title, pointsMax: 10 })).columnId;
  const leaveOut = (columnId: string) => call("updateGradeColumn", { columnId, counts: false });
  /** What "May need help" goes by. */
  async function percentForProgress(columnId: string) {
    const { test: school, course, people } = built();
    const { slices } = school.kernel.registry;
    const question = {
      courseId: course.courseId,
      studentIds: [people.student.id],
      now: school.clock.now(),
      slices,
    };
    const { value } = await school.kernel.store.read(async (database) =>
      gradebookFacts.of(slices)[0]?.totals(database, question),
    );
    return value?.get(people.student.id)?.work.find((each) => each.columnId === columnId)?.percent;
  }

  test("the registrar's file has the finalized grades, and a later change shows as a difference", async () => {
    const studentId = built().people.student.id;
    const letters = [
      { letter: "A", from: 90 },
      { letter: "B", from: 80 },
      { letter: "F", from: 0 },
    ];
    assert.partialDeepStrictEqual(await call("getGradebook"), { scheme: { missing: "zero" } });
    await call("updateGradingScheme", {
      version: 1,
      method: "points",
      missing: "zero",
      showsTotal: true,
      letters,
      categories: [],
    });
    const exam = await column("Exam");
    await enter(exam, 7.5);
    const { scheme } = await call<{ scheme: object }>("getGradebook");
    for (const change of [{ letters: [] }, { missing: "ignored" }, { lateDays: 9 }])
      await assert.rejects(call("updateGradingScheme", { ...scheme, ...change }, "assistant"), /instructor/);
    await call("curveGradeColumn", { columnId: exam, curve: { method: "add", amount: 1, isCapped: true } });
    assert.deepEqual([cellIn(await own(), exam).points, (await own()).total.percent], [7.5, 85]);
    assert.match((await call<{ text: string }>("exportGradebook")).text, /,7\.5,8\.5,85,B,/);

    await assert.rejects(call("overrideTotal", { studentId, letter: "A" }), /Say why/);
    await assert.rejects(call("overrideTotal", { studentId, letter: "A", reason: "Kind" }, "assistant"));
    await call("overrideTotal", { studentId, letter: "A", reason: "Oral make-up" });
    await assert.rejects(call("overrideTotal", { studentId, percent: 900, reason: "Rounded up" }), /200/);
    const { total } = await own();
    assert.deepEqual([total.letter, total.calculated], ["A", { percent: 85, letter: "B" }]);
    assert.doesNotMatch(JSON.stringify(await own()), /make-up/);

    await assert.rejects(call("exportFinalGrades"), /Finalize the grades first/);
    const { recordId } = await call<{ recordId: string }>("finalizeGrades");
    await built().test.kernel.settle();
    await call("overrideTotal", { studentId });
    await enter(exam, 2);
    const changed = await row();
    assert.deepEqual([changed.finalized, changed.total.letter], [{ percent: 85, letter: "A" }, "F"]);
    const recorded = await call<Grades & { overrideReason: string }>("getFinalCalculation", { studentId });
    assert.deepEqual([cellIn(recorded, exam).curvedPoints, recorded.overrideReason], [8.5, "Oral make-up"]);

    await call("finalizeGrades");
    await built().test.kernel.settle();
    assert.match((await call<{ text: string }>("exportFinalGrades")).text, /,30,F\r\n/);
    assert.match((await call<{ text: string }>("exportFinalGrades", { recordId })).text, /,85,A\r\n/);
    await leaveOut(exam);
  });

  test("cells say what waits for a grade, and students can't tell that from a grade that isn't released", async () => {
    const [done, open] = [await column("Done"), await column("Open")];
    await enter(done, 8);
    const essay = await setting(built(), {});
    const submission = await buildSubmission(built(), essay);
    const waiting = await own();
    assert.equal(cellIn(await row(), essay.assignmentId).isToGrade, true);
    assert.deepEqual([waiting.total.percent, waiting.total.ifNothingMore.percent], [80, 40]);
    await buildGrade(built(), submission);
    assert.deepEqual(await own(), waiting);
    assert.equal(cellIn(await row(), essay.assignmentId).isToGrade, undefined);
    for (const columnId of [done, open, essay.assignmentId]) await leaveOut(columnId);
  });

  test("a new maximum scales the grades, unless the instructor keeps the points", async () => {
    const columnId = await column("Oral");
    const cell = async (id = columnId) => cellIn(await row(), id);
    await enter(columnId, 8);
    await call("curveGradeColumn", { columnId, curve: { method: "add", amount: 1, isCapped: true } });
    await call("updateGradeColumn", { columnId, pointsMax: 5 });
    assert.equal((await cell()).curvedPoints, 4.5);
    assert.equal(await percentForProgress(columnId), 90);
    assert.deepEqual([(await cell()).points, (await cell()).earlierPointsMax], [4, undefined]);
    await call("updateGradeColumn", { columnId, pointsMax: 100, scalesGrades: false });
    assert.equal((await cell()).curvedPoints, 4.5);
    assert.deepEqual([(await cell()).points, (await cell()).earlierPointsMax], [4, undefined]);

    const report = await setting(built(), {});
    const typed = () => cell(report.assignmentId);
    await enter(report.assignmentId, 8);
    await built().test.must(built().people.instructor.token, "assignments.updateAssignment", {
      assignmentId: report.assignmentId,
      version: report.version,
      pointsMax: 100,
    });
    assert.deepEqual([(await typed()).points, (await typed()).earlierPointsMax], [80, undefined]);
    await call("updateGradeColumn", { columnId: report.assignmentId, scalesGrades: true });
    assert.deepEqual([(await typed()).points, (await typed()).earlierPointsMax], [80, undefined]);

    const essay = await setting(built(), {});
    const { assignmentId, version } = essay;
    await buildGrade(built(), await buildSubmission(built(), essay), { points: 8 });
    const change = { assignmentId, version, pointsMax: 5, scalesGrades: true };
    await built().test.must(built().people.instructor.token, "assignments.updateAssignment", change);
    assert.equal((await cell(assignmentId)).points, 4);

    const teach = <Output>(name: string, input: object) =>
      built().test.must<Output>(built().people.instructor.token, `assignments.${name}`, {
        assignmentId,
        ...input,
      });
    const criteria = [
      {
        title: "Argument",
        levels: [
          { title: "Good", points: 2 },
          { title: "None", points: 0 },
        ],
      },
    ];
    const proposal = await teach<{ version: number }>("setRubric", {
      version: 0,
      criteria,
      takesPoints: true,
    });
    const preview = await teach<{ items: { points: number }[] }>("previewRubric", { scalesGrades: true });
    await teach("applyRubric", { version: proposal.version, scalesGrades: true });
    await built().test.kernel.settle();
    assert.deepEqual([preview.items[0]?.points, (await cell(assignmentId)).points], [1.6, 1.6]);
  });

  test("the check has drafts, and late work like any other", async () => {
    const { test: school } = built();
    const { scheme } = await call<{ scheme: object }>("getGradebook");
    await call("updateGradingScheme", { ...scheme, lateDays: 2 });
    const late = { title: "Late", dueAt: school.clock.now() - 1_000, latePolicy: "fixed", latePercent: 20 };
    const essay = await setting(built(), late);
    await setting(built(), { title: "Draft", published: false });
    await buildGrade(built(), await buildSubmission(built(), essay));
    const found = async () =>
      (await call<{ findings: Finding[] }>("checkFinalGrades")).findings.flatMap(({ kind, title }) =>
        title === "Late" || title === "Draft" ? kind : [],
      );
    assert.deepEqual(await found(), ["empty", "unreleased", "draft"]);
    await leaveOut(essay.assignmentId);
  });

  test("a course that ignores missing work is only finalized once that is confirmed", async () => {
    const { scheme } = await call<{ scheme: object }>("getGradebook");
    await call("updateGradingScheme", { ...scheme, missing: "ignored" });
    await call("finalizeGrades");
    const { clock } = built().test;
    const { assignmentId } = await setting(built(), { dueAt: clock.now() + 1_000 });
    clock.advance(2_000);
    await assert.rejects(call("finalizeGrades"), /skipping work can raise a grade/);
    await call("finalizeGrades", { leavesOutMissing: true });
    await leaveOut(assignmentId);
  });

  test("grades can't be finalized while work that counts is anonymous", async () => {
    const { assignmentId } = await setting(built(), { isAnonymous: true });
    await assert.rejects(call("finalizeGrades"), /still anonymous/);
    await leaveOut(assignmentId);
    await call("finalizeGrades");
  });
});
