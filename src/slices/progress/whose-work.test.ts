/**
 * Every page must agree on whose submission it is, even if groups change between attempts, and work is withdrawn and
 * graded. The assignment page, both views of the grades, progress and observers must agree on each student.
 */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { z } from "zod";
import { seededRandom } from "#base/random.ts";
import { isThorough } from "#base/thorough.ts";
import { tablesOf } from "#engines/store/port.ts";
import { personToken } from "#kernel/testing.ts";
import type { GradeCell } from "#shared/grade-totals/schema.ts";
import { recordAllFacts } from "#slices/activities/api.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { saveScore } from "#slices/grading/api.ts";
import type { Assignment } from "../assignments/schema.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import type {
  MySubmission,
  ObservedWork as ObservedWorkSchema,
} from "../assignments/submissions/submission-schema.ts";
import type { AssignmentsTables } from "../assignments/tables.ts";
import type { BuiltCourse } from "../courses/fixtures.ts";
import type { CoursesTables } from "../courses/tables.ts";
import { eachCourse } from "../courses/testing.ts";
import { forumSlice } from "../forum/slice.ts";
import { gradesSlice } from "../grades/slice.ts";
import { buildPerson } from "../identity/fixtures.ts";
import { materialsSlice } from "../materials/slice.ts";
import { observersSlice } from "../observers/slice.ts";
import { predictionsSlice } from "../predictions/slice.ts";
import type { CourseProgress as CourseProgressSchema } from "./schema.ts";
import { progressSlice } from "./slice.ts";

type CourseProgress = z.output<typeof CourseProgressSchema>;
type ObservedWork = z.output<typeof ObservedWorkSchema>;

/** Pairs of a student and an assignment. */
const cases = isThorough ? 10_000 : 60;
const studentCount = cases < 1_000 ? 6 : 50;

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

/** What all of them must say about a student's work for one assignment. */
interface Truth {
  readonly isSubmitted: boolean;
  readonly points: number | null;
}

interface Scene {
  readonly assignmentIds: readonly string[];
  readonly studentIds: readonly string[];
  readonly truths: ReadonlyMap<string, Truth>;
}

const keyOf = (assignmentId: string, studentId: string) => `${assignmentId} ${studentId}`;

/** A student's part in the work of one group. */
interface Part {
  readonly submissionId: string;
  readonly access: boolean;
  readonly at: number;
  readonly points: number | null;
  readonly releasedAt: number;
}

/** Which part was decided to count. This is the order of 0.3, whose decisions an updated school still has. */
function replaces(one: Part, known: Part): boolean {
  if (one.points !== null && known.points !== null) return one.releasedAt < known.releasedAt;
  if (one.points !== null || known.points !== null) return one.points !== null;
  return one.access === known.access ? one.at > known.at : one.access;
}

/** A course with groups that randomly submit, change members, submit again, withdraw and are graded. */
async function build({ test: kernel, people, course }: BuiltCourse): Promise<Scene> {
  const random = seededRandom(6);
  const below = (limit: number) => (random.bytes(1)[0] ?? 0) % limit;
  const { token } = people.instructor;
  const { courseId } = course;
  const studentIds: string[] = [];
  for (let at = 0; at < studentCount; at++) {
    const about = {
      name: `Student ${at}`,
      email: `student-${at}@lindenhof.example`,
      roles: ["student"] as const,
    };
    const { id, email } = await buildPerson(kernel, about, random);
    await kernel.must(token, "courses.enrollPerson", { courseId, email, role: "student" });
    studentIds.push(id);
  }
  const { groupSetId } = await kernel.must<{ groupSetId: string }>(token, "courses.createGroupSet", {
    ...{ courseId, name: "Labs", groupCount: 3 },
  });
  const { items } = await kernel.must<{ items: { groupId: string }[] }>(token, "courses.listGroups", {
    groupSetId,
  });
  const groupIds = items.map(({ groupId }) => groupId);
  const someStudents = () => studentIds.filter(() => below(3) === 0);
  await kernel.kernel.store.write(({ database }) =>
    tablesOf<CoursesTables>(database)
      .insertInto("group_members")
      .values(
        studentIds.map((person_id) => ({
          ...{ group_set_id: groupSetId, person_id, since: 1 },
          group_id: groupIds[below(3)] ?? "",
        })),
      )
      .execute(),
  );

  const assignmentIds: string[] = [];
  const truths = new Map<string, Truth>();
  for (let at = 0; at < cases / studentCount; at++) {
    const { assignmentId } = await kernel.must<Assignment>(token, "assignments.createAssignment", {
      ...{ courseId, title: `Lab ${at}`, pointsMax: 100, published: true, groupSetId },
      dueAt: kernel.clock.now() + 1,
    });
    assignmentIds.push(assignmentId);
    let receivedAt = 1;
    const found = new Map<string, Part>();
    for (const [index, groupId] of groupIds.entries()) {
      const attempts = Array.from({ length: below(3) }, (_, number) => ({
        // All first attempts come before the second ones.
        at: 100 * number + receivedAt++,
        members: someStudents(),
      }));
      const last = attempts.at(-1);
      if (last === undefined || attempts.some(({ members }) => members.length === 0)) continue;
      const isWithdrawn = below(4) === 0;
      // Graded after one of the attempts. Another one may follow.
      const graded = below(2) === 0 ? attempts[below(attempts.length)] : undefined;
      const points = 1 + below(90);
      const submissionId = `submission-${at}-${index}`;
      await kernel.kernel.store.write(async ({ database }) => {
        const tx = tablesOf<AssignmentsTables>(database);
        const place = { course_id: courseId, assignment_id: assignmentId };
        await tx
          .insertInto("submissions")
          .values({
            needs_regrading: false,
            ...{ ...place, id: submissionId, group_id: groupId, attempt: attempts.length, version: 1 },
            ...{ student_id: attempts[0]?.members[0] ?? "", withdrawn_at: isWithdrawn ? receivedAt : null },
            ...{ updated_by: people.instructor.id, updated_at: receivedAt },
          })
          .execute();
        for (const [number, { at: received_at, members }] of attempts.entries()) {
          const attempt = { submission_id: submissionId, attempt: number + 1 };
          await tx
            .insertInto("submission_attempts")
            .values({
              ...{
                ...attempt,
                received_at,
                late: false,
                submitted_by: members[0] ?? "",
                text_answer: "Here.",
                receipt_text: null,
              },
              ...{
                file_name: "",
                media_type: "",
                bytes: 0,
                sha256: "",
                text_sha256: null,
                withdrawn_at: null,
              },
            })
            .execute();
          await tx
            .insertInto("submission_members")
            .values(members.map((student_id) => ({ ...attempt, student_id, assignment_id: assignmentId })))
            .execute();
        }
        if (graded !== undefined)
          await tx
            .insertInto("grades")
            .values(
              graded.members.map((student_id) => ({
                ...{
                  ...place,
                  submission_id: submissionId,
                  student_id,
                  attempt: attempts.indexOf(graded) + 1,
                },
                graded_by: people.instructor.id,
                ...{ graded_at: receivedAt, released_at: receivedAt, release_id: null },
              })),
            )
            .execute();
        for (const student_id of graded?.members ?? [])
          await saveScore(tx, {
            ...{
              work_id: submissionId,
              student_id,
              attempt: attempts.indexOf(graded ?? last) + 1,
              part_id: "",
            },
            ...{ activity_id: assignmentId, course_id: place.course_id, source: "grader" },
            ...{
              hundredths: points * 100,
              hundredths_max: 10_000,
              replaces_tests: true,
              tests_by_hand: null,
              extra_hundredths: null,
              is_adjusted: false,
              waives_lateness: false,
            },
            ...{
              levels: null,
              chosen_levels: null,
              exact_shares: null,
              rubric_version: null,
              deductions: null,
              feedback: "",
            },
            ...{ graded_by: people.instructor.id, graded_at: receivedAt },
          });
      });
      for (const studentId of studentIds) {
        const hasGrade = graded?.members.includes(studentId) === true;
        if (!last.members.includes(studentId) && !hasGrade) continue;
        const known = found.get(studentId);
        // Later submissions of a group don't make the part of a former member any newer.
        const at = last.members.includes(studentId) ? last.at : (graded?.at ?? 0);
        const one = {
          submissionId,
          access: !isWithdrawn,
          at,
          points: hasGrade ? points : null,
          releasedAt: receivedAt,
        };
        if (known === undefined || replaces(one, known)) found.set(studentId, one);
      }
    }
    await kernel.kernel.store.write(async ({ database }) => {
      for (const [student_id, { submissionId: submission_id }] of found)
        await tablesOf<AssignmentsTables>(database)
          .insertInto("counted_submissions")
          .values({ assignment_id: assignmentId, student_id, submission_id, is_chosen: true })
          .execute();
      await recordAllFacts(database, assignmentId);
    });
    for (const studentId of studentIds) {
      const work = found.get(studentId);
      truths.set(keyOf(assignmentId, studentId), {
        isSubmitted: work?.access ?? false,
        points: work?.points ?? null,
      });
    }
  }
  kernel.clock.advance(10);
  return { assignmentIds, studentIds, truths };
}

eachCourse("whose work it is", slices, (built) => {
  test("every page says the same of each student's work", async () => {
    const { test: kernel, people, course } = built();
    const { courseId } = course;
    const { assignmentIds, studentIds, truths } = await build(built());
    type Cells = { readonly student: { readonly personId: string }; readonly cells: readonly GradeCell[] };
    const gradebook = new Map<string, readonly GradeCell[]>();
    let cursor: string | null = null;
    do {
      const page: { items: Cells[]; nextCursor: string | null } = await kernel.must(
        people.instructor.token,
        "grades.listGradebookRows",
        { courseId, ...(cursor === null ? {} : { cursor }) },
      );
      for (const { student, cells } of page.items) gradebook.set(student.personId, cells);
      cursor = page.nextCursor;
    } while (cursor !== null);
    for (const [index, studentId] of studentIds.entries()) {
      const token = personToken(studentId, "student");
      const own = await kernel.must<Cells>(token, "grades.getStudentGrades", { courseId });
      const progress = await kernel.must<CourseProgress>(token, "progress.getCourseProgress", { courseId });
      const items = new Map(progress.modules.flatMap((each) => each.items).map((item) => [item.id, item]));
      const observed = await observedBy(built(), studentId);
      const { items: grades } = await kernel.must<{
        items: { assignmentId: string; grade: { points: number } }[];
      }>(token, "assignments.getGrades", { courseId, limit: 100 });
      for (const assignmentId of assignmentIds) {
        const truth = truths.get(keyOf(assignmentId, studentId));
        assert(truth !== undefined);
        const about = `student ${index}, ${assignmentId}`;
        for (const cells of [own.cells, gradebook.get(studentId) ?? []]) {
          const cell = cells.find(({ columnId }) => columnId === assignmentId);
          assert.equal(cell?.points, truth.points, `grades: ${about}`);
          assert.equal(cell?.isMissing, !truth.isSubmitted && truth.points === null, `missing: ${about}`);
        }
        assert.deepEqual(
          grades.filter((each) => each.assignmentId === assignmentId).map(({ grade }) => grade.points),
          truth.points === null ? [] : [truth.points],
          `list of grades: ${about}`,
        );
        assert.equal(
          items.get(assignmentId)?.isDone,
          truth.isSubmitted || truth.points !== null,
          `progress: ${about}`,
        );
        const seen = observed.get(assignmentId);
        assert.deepEqual(
          [seen?.receivedAt != null, seen?.grade?.points ?? null],
          [truth.isSubmitted, truth.points],
          `observer: ${about}`,
        );
        const { submission } = await kernel.must<{ submission: MySubmission | null }>(
          token,
          "assignments.getMySubmission",
          { assignmentId },
        );
        assert.deepEqual(
          [submission?.isSubmitted ?? false, submission?.grade?.points ?? null],
          [truth.isSubmitted, truth.points],
          `assignment: ${about}`,
        );
      }
    }
  });

  async function observedBy({ test: kernel, people, course }: BuiltCourse, studentId: string) {
    const observerId = people.observer.id;
    await kernel.must(people.admin.token, "observers.linkObserver", { observerId, studentId });
    const found = new Map<string, ObservedWork>();
    let cursor: string | null = null;
    do {
      const page: { items: ObservedWork[]; nextCursor: string | null } = await kernel.must(
        people.observer.token,
        "assignments.listObservedWork",
        { courseId: course.courseId, studentId, ...(cursor === null ? {} : { cursor }) },
      );
      for (const work of page.items) found.set(work.assignmentId, work);
      cursor = page.nextCursor;
    } while (cursor !== null);
    return found;
  }
});
