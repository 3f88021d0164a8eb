/** A 0 for missing work, and what happens to it afterward. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { hourMs } from "#base/time-units.ts";
import type { GradeCell } from "#shared/grade-totals/schema.ts";
import type { CourseActivity } from "../activities/schema.ts";
import { buildExtension, buildGrade, buildSubmission } from "../assignments/fixtures.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import { setting } from "../assignments/testing.ts";
import { eachCourse } from "../courses/testing.ts";
import { materialsSlice } from "../materials/slice.ts";
import { observersSlice } from "../observers/slice.ts";
import { gradesSlice } from "./slice.ts";

eachCourse(
  "zeros for missing work",
  [observersSlice, materialsSlice, assignmentsSlice, gradesSlice],
  (built) => {
    const teach = (name: string, input: object) =>
      built().test.must(built().people.instructor.token, name, { ...input });

    async function missed() {
      const { test: school, people, course } = built();
      const { courseId } = course;
      const assignment = await setting(built(), { dueAt: school.clock.now() + hourMs });
      const { assignmentId: columnId } = assignment;
      school.clock.advance(2 * hourMs);
      async function seen() {
        const { cells } = await school.must<{ cells: GradeCell[] }>(
          people.student.token,
          "grades.getStudentGrades",
          { courseId },
        );
        return cells.find((cell) => cell.columnId === columnId) ?? assert.fail();
      }
      async function giveZero(isForMissing: boolean) {
        const { version } = await seen();
        const cell = {
          columnId,
          studentId: people.student.id,
          version,
          points: 0,
          excused: false,
          isForMissing,
        };
        await teach("grades.setGradeCells", { courseId, cells: [cell] });
      }
      await giveZero(true);
      assert.equal((await seen()).points, 0);
      return { assignment, courseId, columnId, seen, giveZero };
    }

    test("it goes away during an extension, and comes back if nothing is submitted", async () => {
      const { assignment, seen } = await missed();
      const { clock } = built().test;
      await buildExtension(built(), assignment, { dueAt: clock.now() + hourMs });
      assert.equal((await seen()).points, null);
      clock.advance(2 * hourMs);
      assert.equal((await seen()).points, 0);
    });

    test("work that comes in later gets its own grade, unless someone types a 0", async () => {
      const { assignment, columnId, seen, giveZero } = await missed();
      const submission = await buildSubmission(built(), assignment);
      assert.partialDeepStrictEqual(await seen(), { points: null, isToGrade: true });
      await buildGrade(built(), submission, { points: 9 });
      await teach("assignments.releaseGrades", { assignmentId: columnId });
      assert.equal((await seen()).points, 9);
      await giveZero(false);
      await giveZero(true);
      assert.equal((await seen()).points, 0);
    });

    test("it goes away once the work is only assigned to others", async () => {
      const { courseId, columnId: activityId } = await missed();
      const { test: school, people } = built();
      await teach("activities.updateActivity", {
        activityId,
        assignTo: { everyoneElse: false, assignees: [{ kind: "student", id: people.classmate.id }] },
      });
      const own = await school.must<{ cells: GradeCell[] }>(people.student.token, "grades.getStudentGrades", {
        courseId,
      });
      assertEvery(own.cells, ({ columnId }) => columnId !== activityId);
    });

    test("on a make-up that no one owes, it doesn't replace the original's grade", async () => {
      const { columnId: activityId, seen } = await missed();
      const original = await setting(built(), {});
      await teach("activities.updateActivity", {
        activityId,
        replaces: { rule: "make_up", activityIds: [original.assignmentId] },
      });
      assert.partialDeepStrictEqual(await seen(), { points: null, isOptional: true });
    });

    test("it stays temporary when the student is excused in an import", async () => {
      const { columnId: activityId, courseId, seen } = await missed();
      await teach("activities.updateActivity", { activityId, title: "Imported" });
      const { test: school, people } = built();
      const file = Buffer.from(`Email,Imported\n${people.student.email},EX`);
      const uploadId = await school.upload(`person:${people.instructor.id}`, "grades.csv", file);
      const { importId } = await school.must<{ importId: string }>(
        people.instructor.token,
        "grades.uploadGradeImport",
        { courseId, uploadId },
      );
      await school.kernel.settle();
      await school.call(people.instructor.token, "grades.resolveGradeConflicts", {
        importId,
        choice: "file",
      });
      await teach("grades.applyGradeImport", { importId });
      await school.kernel.settle();
      assert.partialDeepStrictEqual(await seen(), { isExcused: true, isZeroForMissing: true });
    });

    test("an assistant can excuse the student, but can't replace it with a grade that stays", async () => {
      const { courseId, columnId, seen } = await missed();
      const { test: school, people } = built();
      const cell = {
        columnId,
        studentId: people.student.id,
        version: (await seen()).version,
        excused: false,
      };
      const set = (change: object) =>
        school.must(people.assistant.token, "grades.setGradeCells", {
          courseId,
          cells: [{ ...cell, ...change }],
        });
      for (const points of [0, 5]) await assert.rejects(set({ points }), { code: "forbidden" });
      await set({ points: 0, isForMissing: true, excused: true });
      assert.partialDeepStrictEqual(
        await school.must(people.student.token, "activities.getActivity", { activityId: columnId }),
        { mine: { state: "excused" } },
      );
    });

    test("a curve leaves it at 0, and the list of work shows what the gradebook does", async () => {
      const { assignment, courseId, columnId, seen } = await missed();
      const { test: school, people } = built();
      async function listed() {
        const { mine } = await school.must<CourseActivity>(people.student.token, "activities.getActivity", {
          activityId: columnId,
        });
        return [mine?.points, mine?.isAdjusted, mine?.isColumnHidden];
      }
      const curve = { method: "add", amount: 3, isCapped: true };
      await teach("grades.curveGradeColumn", { courseId, columnId, curve });
      assert.deepEqual([(await seen()).curvedPoints, await listed()], [undefined, [0, true, false]]);
      await buildGrade(built(), await buildSubmission(built(), assignment), { points: 5 });
      await teach("assignments.releaseGrades", { assignmentId: columnId });
      assert.deepEqual([(await seen()).curvedPoints, await listed()], [8, [8, true, false]]);
      await teach("grades.updateGradeColumn", { courseId, columnId, posted: false });
      assert.deepEqual(await listed(), [null, false, true]);
    });

    // This comes last, because the classmate's account ends.
    test("after two accounts are merged, it's still for missing work, unless either had a typed 0", async () => {
      const { test: school, people, course } = built();
      const { student, classmate, admin } = people;
      const [bothMissing, typedInOther, typedInKept] = [await missed(), await missed(), await missed()];
      await typedInKept.giveZero(false);
      const all = [bothMissing, typedInOther, typedInKept];
      const zero = { studentId: classmate.id, version: 1, points: 0, excused: false };
      await teach("grades.setGradeCells", {
        courseId: course.courseId,
        cells: all.map((each) => ({ ...zero, columnId: each.columnId, isForMissing: each !== typedInOther })),
      });
      const merge = { fromId: classmate.id, intoId: student.id, confirmName: classmate.name };
      await school.must(admin.token, "identity.mergePeople", merge);
      await school.kernel.settle();
      const dueAt = school.clock.now() + hourMs;
      const points = [];
      for (const { assignment, seen } of all) {
        assert.equal((await seen()).points, 0);
        await buildExtension(built(), assignment, { dueAt });
        points.push((await seen()).points);
      }
      assert.deepEqual(points, [null, 0, 0]);
    });
  },
);
