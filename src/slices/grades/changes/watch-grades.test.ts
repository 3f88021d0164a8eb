/** What staff and students learn when a command changes released grades. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import type { GradeChanges } from "#kernel/contributions/grade-changes.ts";
import { buildGrade, buildSubmission } from "../../assignments/fixtures.ts";
import type { Assignment } from "../../assignments/schema.ts";
import { assignmentsSlice } from "../../assignments/slice.ts";
import { deskOf, setting } from "../../assignments/testing.ts";
import { eachCourse } from "../../courses/testing.ts";
import { sendFile } from "../../materials/fixtures.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { notificationsSlice } from "../../notifications/slice.ts";
import { observersSlice } from "../../observers/slice.ts";
import { gradesSlice } from "../slice.ts";

const slices = [observersSlice, materialsSlice, assignmentsSlice, gradesSlice, notificationsSlice];

const linesOf = (changes: GradeChanges | undefined) =>
  changes?.grades.map(({ title, pointsBefore, pointsAfter }) => `${title}: ${pointsBefore} → ${pointsAfter}`);

eachCourse("changes of released grades", slices, (built) => {
  const now = () => built().test.clock.now();
  const inCourse = (input: JsonObject) => ({ courseId: built().course.courseId, ...input });
  const teach = <Output = { gradeChanges?: GradeChanges }>(name: string, input: JsonObject) =>
    built().test.must<Output>(built().people.instructor.token, name, input);

  /** What the instructor is asked about, if anything. Otherwise the command has gone ahead. */
  async function asked(name: string, input: JsonObject, seenGradeChanges = "none") {
    const answer = await built().test.call(built().people.instructor.token, name, {
      ...input,
      seenGradeChanges,
    });
    if (!("failure" in answer)) return undefined;
    assert.equal(answer.failure.code, "grades_would_change");
    return answer.failure.gradeChanges;
  }

  async function notifications(wanted = "grade_changed") {
    // The second time delivers the events of jobs.
    await built().test.kernel.settle();
    await built().test.kernel.settle();
    const { items } = await built().test.must<{ items: { kind: string; title: string }[] }>(
      built().people.student.token,
      "notifications.listNotifications",
      { limit: 100 },
    );
    return items.flatMap(({ kind, title }) => (kind === wanted ? title : []));
  }

  /** The titles in the student's notifications about grades that `change` has changed. */
  async function toldOf(change: () => Promise<unknown>) {
    const earlier = await notifications();
    built().test.clock.advance(1_000);
    await change();
    const all = await notifications();
    return all.slice(0, all.length - earlier.length).sort();
  }

  async function setScheme(changes: JsonObject) {
    const { scheme } = await teach<{ scheme: JsonObject }>("grades.getGradebook", inCourse({}));
    return inCourse({ ...scheme, ...changes });
  }

  async function release(assignment: Assignment) {
    await buildGrade(built(), await buildSubmission(built(), assignment), { points: 10 });
    await teach("assignments.releaseGrades", { assignmentId: assignment.assignmentId });
  }

  /** Two assignments that are a day overdue, in a course with one late day. */
  async function overdue(t: TestContext, firstSettings = {}) {
    await teach("grades.updateGradingScheme", await setScheme({ lateDays: 1 }));
    const late = { latePolicy: "per_day", latePercent: 10 } as const;
    const first = await setting(built(), {
      ...late,
      title: "First",
      dueAt: now() + hourMs,
      ...firstSettings,
    });
    const second = await setting(built(), { ...late, title: "Second", dueAt: now() + 2 * hourMs });
    t.after(async () => {
      for (const { assignmentId: activityId } of [first, second])
        await teach("activities.deleteActivity", { activityId });
    });
    built().test.clock.advance(3 * hourMs);
    return [first, second] as const;
  }

  const extension = ({ assignmentId: activityId }: Assignment, studentId = built().people.student.id) =>
    inCourse({ activityId, studentId, dueAt: now() + dayMs });

  test("a command is undone until its caller has seen exactly its changes", async (t) => {
    const [first, second] = await overdue(t);
    for (const each of [first, second]) await release(each);
    const input = extension(first);
    const changes = (await asked("activities.setExtension", input)) ?? assert.fail();
    assert.deepEqual(linesOf(changes), ["Second: 9 → 10"]);
    assert.equal(changes.grades[0]?.studentName, built().people.student.name);
    assert.deepEqual(await toldOf(() => asked("activities.setExtension", input, "another")), []);
    assert.deepEqual(await toldOf(() => asked("activities.setExtension", input, changes.digest)), ["Second"]);
    assert.equal(await asked("activities.setExtension", input), undefined, "nothing changes a second time");
  });

  test("without that field it goes ahead and reports them, and unreleased grades aren't among them", async (t) => {
    const [first, second] = await overdue(t);
    await release(first);
    await buildGrade(built(), await buildSubmission(built(), second), { points: 10 });
    const { gradeChanges } = await teach("grades.updateGradingScheme", await setScheme({ lateDays: 0 }));
    assert.deepEqual(linesOf(gradeChanges), ["First: 10 → 9"]);
  });

  test("a student is told when their late submission takes the late day of other work", async (t) => {
    const [first, second] = await overdue(t);
    await release(second);
    assert.deepEqual(await toldOf(() => buildSubmission(built(), first)), ["Second"]);
  });

  test("a grade that is entered asks only about other work, and is announced once", async (t) => {
    const [first, second] = await overdue(t);
    for (const each of [first, second]) await release(each);
    const cell = ({ assignmentId: columnId }: Assignment, points: number | null) =>
      inCourse({
        cells: [
          { columnId, studentId: built().people.student.id, version: 1, points, excused: points === null },
        ],
      });
    assert.deepEqual(linesOf(await asked("grades.setGradeCells", cell(first, null))), [
      "First: 10 → null",
      "Second: 9 → 10",
    ]);
    assert.deepEqual(await toldOf(() => asked("grades.setGradeCells", cell(second, 5))), ["Second"]);
    const scale = {
      assignmentId: first.assignmentId,
      version: first.version,
      pointsMax: 40,
      scalesGrades: true,
    };
    assert.deepEqual(await toldOf(() => teach("assignments.updateAssignment", scale)), ["First"]);
  });

  test("rules for totals show the totals that students see, and notify no one", async (t) => {
    const [first] = await overdue(t);
    await release(first);
    await teach("grades.updateGradingScheme", await setScheme({ missing: "ignored" }));
    const input = await setScheme({ missing: "zero" });
    const changes = await asked("grades.updateGradingScheme", input);
    assert.partialDeepStrictEqual(changes, {
      gradeCount: 0,
      totals: [{ studentId: built().people.student.id }],
    });
    assert.deepEqual(await toldOf(() => teach("grades.updateGradingScheme", input)), []);
    const hidden = await setScheme({ missing: "ignored", showsTotal: false });
    assert.equal(await asked("grades.updateGradingScheme", hidden), undefined);
  });

  test("a job announces the changes that are too many for one command", async () => {
    const { student, classmate } = built().people;
    const columnIds: string[] = [];
    for (let number = 0; number < 26; number++) {
      const input = inCourse({ title: `Lab ${number}`, pointsMax: 10 });
      columnIds.push((await teach<{ columnId: string }>("grades.addGradeColumn", input)).columnId);
    }
    const enter = (version: number, points: number) =>
      teach(
        "grades.setGradeCells",
        inCourse({
          cells: columnIds.flatMap((columnId) =>
            [student, classmate].map(({ id }) => ({
              columnId,
              studentId: id,
              version,
              points,
              excused: false,
            })),
          ),
        }),
      );
    assert.deepEqual(await toldOf(() => enter(1, 5)), [], "a first grade is no change");
    assert.equal((await toldOf(() => enter(2, 6))).length, 26);
  });

  test("while names are hidden, the answer is the same whether or not the student's grade changes", async (t) => {
    const [first, second] = await overdue(t, { isAnonymous: true });
    // Names stay hidden while someone's work waits for a grade.
    await buildSubmission(built(), first, { as: "classmate" });
    for (const each of [first, second]) await release(each);
    const { submissionId } = (await deskOf(built(), second).mine()).submission ?? assert.fail();
    await built().test.must(built().people.student.token, "assignments.openRegradeRequest", {
      submissionId,
      reason: "Why 9?",
    });
    assert.partialDeepStrictEqual(await teach("assignments.getSubmission", { submissionId }), {
      regradeRequests: [{ points: 10 }],
    });
    const changes = await asked("activities.setExtension", extension(first));
    assert.partialDeepStrictEqual(changes, { gradeCount: 0, anonymousWork: [{ title: "First" }] });
    assert.deepEqual(
      await asked("activities.setExtension", extension(first, built().people.classmate.id)),
      changes,
    );
    assert.deepEqual(await toldOf(() => teach("activities.setExtension", extension(first))), ["Second"]);
  });

  test("an import asks before it moves late days, and notifies the student", async (t) => {
    const [first, second] = await overdue(t);
    for (const each of [first, second]) await release(each);
    const { instructor, student } = built().people;
    const uploadId = await sendFile(
      built(),
      instructor,
      "grades.csv",
      Buffer.from(`Email,First\n${student.email},7\n`),
    );
    const { importId } = await teach<{ importId: string }>(
      "grades.uploadGradeImport",
      inCourse({ uploadId }),
    );
    await built().test.kernel.settle();
    await teach("grades.resolveGradeConflicts", { importId, choice: "file" });
    assert.deepEqual(linesOf(await asked("grades.applyGradeImport", { importId })), [
      "First: 10 → 7",
      "Second: 9 → 10",
    ]);
    assert.deepEqual(await toldOf(() => teach("grades.applyGradeImport", { importId })), ["First", "Second"]);
  });

  test("a worse attempt brings new feedback, and no changed grade", async () => {
    const essay = await setting(built(), { title: "Revised", resubmission: "after_release" });
    await release(essay);
    const revision = await buildSubmission(built(), essay);
    assert.deepEqual(await toldOf(() => buildGrade(built(), revision, { points: 4 })), []);
    assert.deepEqual(await notifications("feedback_changed"), ["Revised"]);
  });

  test("showing or hiding a make-up asks, because that moves the late days of its original", async (t) => {
    const [first, second] = await overdue(t);
    for (const each of [first, second]) await release(each);
    const { assignmentId: activityId } = await setting(built(), { published: false });
    await teach("activities.updateActivity", {
      activityId,
      replaces: { rule: "make_up", activityIds: [first.assignmentId] },
      assignTo: { everyoneElse: false, assignees: [{ kind: "student", id: built().people.student.id }] },
    });
    const changes = await asked("activities.updateActivity", { activityId, published: true });
    assert.deepEqual(linesOf(changes), ["First: 10 → 9", "Second: 9 → 10"]);

    const { moduleId } = await teach<{ moduleId: string }>(
      "courses.createModule",
      inCourse({ title: "Retakes", published: true }),
    );
    await teach("materials.placeAssignment", inCourse({ assignmentId: activityId, moduleId }));
    await teach("activities.updateActivity", { activityId, published: true });
    assert.deepEqual(linesOf(await asked("courses.removeModule", { moduleId })), [
      "First: 9 → 10",
      "Second: 10 → 9",
    ]);

    for (const { assignmentId: columnId } of [first, second])
      await teach("grades.updateGradeColumn", inCourse({ columnId, posted: false }));
    const own = await built().test.must(
      built().people.student.token,
      "grades.getStudentGrades",
      inCourse({}),
    );
    assert.partialDeepStrictEqual(own, { lateDaysLeft: 0 }, "hidden columns still spend them");
  });

  test("raising a group's earlier attempt asks, and notifies its members once", async () => {
    const { groupSetId } = await teach<{ groupSetId: string }>(
      "courses.createGroupSet",
      inCourse({ name: "Crews", groupCount: 1 }),
    );
    const { items } = await teach<{ items: [{ groupId: string }] }>("courses.listGroups", { groupSetId });
    await teach("courses.setGroupOfPerson", {
      groupSetId,
      groupId: items[0].groupId,
      personId: built().people.student.id,
    });
    const poster = await setting(built(), { title: "Poster", groupSetId });
    await buildSubmission(built(), poster);
    const { submissionId, version } = await buildGrade(built(), await buildSubmission(built(), poster), {
      points: 5,
    });
    await teach("assignments.releaseGrades", { assignmentId: poster.assignmentId });
    const raised = { submissionId, version, attempt: 1, points: 8 };
    assert.deepEqual(linesOf(await asked("assignments.gradeSubmission", raised)), ["Poster: 5 → 8"]);
    assert.deepEqual(await toldOf(() => teach("assignments.gradeSubmission", raised)), ["Poster"]);
  });
});
