/** The assignment page and the gradebook must agree on what is missing and what was late. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { seededRandom } from "#base/random.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { personToken } from "#kernel/testing.ts";
import type { GradeCell } from "#shared/grade-totals/schema.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import type { Assignment } from "../assignments/schema.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import type { MySubmission } from "../assignments/submissions/submission-schema.ts";
import type { BuiltCourse } from "../courses/fixtures.ts";
import { eachCourse } from "../courses/testing.ts";
import { forumSlice } from "../forum/slice.ts";
import { gradesSlice } from "../grades/slice.ts";
import { buildPerson } from "../identity/fixtures.ts";
import { materialsSlice } from "../materials/slice.ts";
import { observersSlice } from "../observers/slice.ts";
import { predictionsSlice } from "../predictions/slice.ts";
import type { StudentProgress } from "./schema.ts";
import { progressSlice } from "./slice.ts";

const hour = 3_600_000;

async function addAssignment({ test: kernel, people, course }: BuiltCourse, dates: object) {
  return kernel.must<Assignment>(people.instructor.token, "assignments.createAssignment", {
    ...{
      courseId: course.courseId,
      title: "Lab",
      pointsMax: 10,
      published: true,
      acceptsText: true,
      ...dates,
    },
  });
}

const slices = [
  consentSlice,
  observersSlice,
  materialsSlice,
  assignmentsSlice,
  forumSlice,
  gradesSlice,
  predictionsSlice,
  progressSlice,
];

eachCourse("dates of work", slices, (built) => {
  onSqlite().test(
    "work is missing on the assignment's page when it is missing in the gradebook",
    async () => {
      const { test: kernel, people, course } = built();
      const { courseId } = course;
      const start = kernel.clock.now();
      const instants = [null, start + hour, start + 3 * hour];
      const ids: string[] = [];
      for (const dueAt of instants)
        for (const untilAt of instants)
          for (const isExtended of [false, true]) {
            if (dueAt !== null && untilAt !== null && untilAt < dueAt) continue;
            const { assignmentId } = await addAssignment(built(), { dueAt, untilAt });
            ids.push(assignmentId);
            if (!isExtended || (dueAt ?? untilAt) === null) continue;
            await kernel.must(people.instructor.token, "activities.setExtension", {
              ...{
                courseId: built().course.courseId,
                activityId: assignmentId,
                studentId: people.student.id,
              },
              [dueAt === null ? "closesAt" : "dueAt"]: start + 4 * hour,
            });
          }
      let missing = 0;
      for (let passed = 0; passed <= 5; passed++) {
        for (const { token } of [people.student, people.classmate]) {
          const { cells } = await kernel.must<{ cells: GradeCell[] }>(token, "grades.getStudentGrades", {
            courseId,
          });
          for (const assignmentId of ids) {
            const { mine } = await kernel.must<Assignment>(token, "assignments.getAssignment", {
              assignmentId,
            });
            const cell = cells.find(({ columnId }) => columnId === assignmentId);
            assert.equal(
              cell?.isMissing,
              mine?.state === "missing",
              `${ids.indexOf(assignmentId)}, ${passed} h`,
            );
            if (mine?.state === "missing") missing++;
          }
        }
        kernel.clock.advance(hour);
      }
      assert(missing > 0);
    },
  );

  onSqlite().test("only what a student could have submitted is missing", async () => {
    const { test: kernel, people, course } = built();
    const { token } = people.instructor;
    const { courseId } = course;
    const { groupSetId } = await kernel.must<{ groupSetId: string }>(token, "courses.createGroupSet", {
      ...{ courseId, name: "Projects", groupCount: 1 },
    });
    const dueAt = kernel.clock.now() + hour;
    const before = await addAssignment(built(), { dueAt });
    const closed = await addAssignment(built(), { dueAt, untilAt: dueAt });
    const ofGroups = await addAssignment(built(), { dueAt: dueAt + 2 * hour, groupSetId });
    const counted = async () =>
      (
        await kernel.must<Assignment>(token, "assignments.getAssignment", {
          assignmentId: before.assignmentId,
        })
      ).counts?.missing ?? 0;
    kernel.clock.advance(2 * hour);
    const missingBefore = await counted();
    const { id, email } = await buildPerson(
      kernel,
      { name: "Late Joiner", email: "late-joiner@lindenhof.example", roles: ["student"] },
      seededRandom(8),
    );
    await kernel.must(token, "courses.enrollPerson", { courseId, email, role: "student" });
    assert.equal(await counted(), missingBefore);
    const after = await addAssignment(built(), { dueAt: kernel.clock.now() + hour });
    kernel.clock.advance(3 * hour);
    const own = personToken(id, "student");
    const { cells } = await kernel.must<{ cells: GradeCell[] }>(own, "grades.getStudentGrades", { courseId });
    for (const [{ assignmentId }, state] of [
      [before, "to_do"],
      [closed, "closed"],
      [ofGroups, "to_do"],
      [after, "missing"],
    ] as const) {
      const { mine } = await kernel.must<Assignment>(own, "assignments.getAssignment", { assignmentId });
      assert.equal(mine?.state, state);
      const cell = cells.find(({ columnId }) => columnId === assignmentId);
      assert.equal(cell?.isMissing, state === "missing");
    }
    const { items } = await kernel.must<{ items: StudentProgress[] }>(token, "progress.listStudentProgress", {
      courseId,
    });
    assert.equal(items.find(({ student }) => student.personId === id)?.missing, 1);
  });

  test("whether a group's work was late does not change when a student changes groups", async () => {
    const { test: kernel, people, course } = built();
    const { token } = people.instructor;
    const { courseId } = course;
    const { groupSetId } = await kernel.must<{ groupSetId: string }>(token, "courses.createGroupSet", {
      ...{ courseId, name: "Labs", groupCount: 2 },
    });
    const { items } = await kernel.must<{ items: { groupId: string }[] }>(token, "courses.listGroups", {
      groupSetId,
    });
    const [first, second] = items.map(({ groupId }) => groupId);
    const join = (groupId: string | undefined) =>
      kernel.must(token, "courses.setGroupOfPerson", {
        ...{ groupSetId, personId: people.student.id, groupId: groupId ?? null },
      });
    await join(first);
    const dueAt = kernel.clock.now() + hour;
    const { assignmentId } = await addAssignment(built(), { groupSetId, dueAt });
    await kernel.must(token, "activities.setExtension", {
      ...{
        courseId: built().course.courseId,
        activityId: assignmentId,
        groupId: first ?? null,
        dueAt: dueAt + 3 * hour,
      },
    });
    kernel.clock.advance(2 * hour);
    const { version } = await kernel.must<{ version: number }>(
      people.student.token,
      "assignments.saveDraft",
      {
        ...{ assignmentId, text: "Here.", version: 0 },
      },
    );
    await kernel.must(people.student.token, "assignments.submitDraft", { assignmentId, version });
    await join(second);
    const { mine } = await kernel.must<Assignment>(people.student.token, "assignments.getAssignment", {
      assignmentId,
    });
    assert.deepEqual([mine?.state, mine?.isLate], ["submitted", false]);
    const { submission } = await kernel.must<{ submission: MySubmission }>(
      people.student.token,
      "assignments.getMySubmission",
      { assignmentId },
    );
    assert.equal(submission.attempts[0]?.late, false);
    const { items: students } = await kernel.must<{ items: StudentProgress[] }>(
      token,
      "progress.listStudentProgress",
      { courseId },
    );
    assert.equal(students.find(({ student }) => student.personId === people.student.id)?.late, 0);
  });
});
