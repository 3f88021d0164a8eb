/** Decides whose work a group's submission is, when an attempt comes in. `belonging.ts` reads the decision. */

import type { Kysely } from "kysely";
import { sql } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { rolesIn } from "#slices/courses/api.ts";
import { scoresOfWork } from "#slices/grading/api.ts";
import { peopleOfAttempt } from "../assignment/whom-it-concerns.ts";
import type { AssignmentsTables, SubmissionsTable } from "../tables.ts";
import type { CountedWork } from "./belonging.ts";
import { byTimes, partsOf, workThatCounts } from "./belonging.ts";

type Db = Kysely<AssignmentsTables>;
type Work = Pick<SubmissionsTable, "id" | "assignment_id" | "student_id" | "group_id" | "attempt">;

const decisionsIn = (db: Db, assignmentId: string) =>
  db.selectFrom("counted_submissions").where("assignment_id", "=", assignmentId);

/** Everyone for whom a submission counts, even if only by the grade of an earlier attempt. */
export async function countedFor(db: Db, work: Pick<Work, "id" | "assignment_id">): Promise<string[]> {
  const rows = await decisionsIn(db, work.assignment_id)
    .select("student_id")
    .where("submission_id", "=", work.id)
    .orderBy("student_id")
    .execute();
  return rows.map((row) => row.student_id);
}

/** Everyone an attempt counts for: the student, or the members of the group who took part in it. */
export async function countedMembers(db: Db, work: Work, attempt = work.attempt): Promise<readonly string[]> {
  if (work.group_id === null) return [work.student_id];
  const members = await peopleOfAttempt(db, { submissionId: work.id, attempt });
  return (await countedFor(db, work)).filter((id) => members.includes(id));
}

/** A condition on a query's submissions, under this alias. False for a group's work that all its members have replaced. */
export function countsForAnyone(db: Db, assignmentId: string, alias: string) {
  const counted = decisionsIn(db, assignmentId).select("submission_id");
  return sql<boolean>`(${sql.ref(`${alias}.group_id`)} is null or ${sql.ref(`${alias}.id`)} in ${counted})`;
}

/**
 * The work of enrolled students whom their group's grade doesn't cover, because they took part in other attempts. While names are
 * hidden it doesn't wait yet, because staff know who has changed groups.
 */
export async function membersToGrade(db: Db, assignment: ActivityRow): Promise<CountedWork[]> {
  if (assignment.group_set_id === null || assignment.hides_names) return [];
  const members = await db
    .selectFrom("counted_submissions as counted")
    .innerJoin("submissions as work", "work.id", "counted.submission_id")
    .leftJoin("submission_members as member", (join) =>
      join
        .onRef("member.submission_id", "=", "work.id")
        .onRef("member.attempt", "=", "work.attempt")
        .onRef("member.student_id", "=", "counted.student_id"),
    )
    .select("counted.student_id")
    .where("counted.assignment_id", "=", assignment.id)
    .where(({ eb, exists, not, selectFrom }) => {
      const grades = selectFrom("grades")
        .select("grades.attempt")
        .whereRef("grades.submission_id", "=", "work.id");
      const own = grades.whereRef("grades.student_id", "=", "counted.student_id");
      return eb("member.student_id", "is", null).or(exists(grades).and(not(exists(own))));
    })
    .execute();
  return ungradedWorkOf(
    db,
    assignment,
    members.map((row) => row.student_id),
  );
}

/** What still has to be graded for these students, if they're enrolled. */
export async function ungradedWorkOf(
  db: Db,
  assignment: ActivityRow,
  studentIds: readonly string[],
): Promise<CountedWork[]> {
  if (studentIds.length === 0) return [];
  const roles = await rolesIn(db, assignment.course_id, studentIds);
  const works = await workThatCounts(db, { assignments: [assignment.id], studentIds });
  return [...works.values()].filter((work) => work.isToGrade && roles.get(work.studentId) === "student");
}

/** Whether an attempt of this submission wouldn't count for a student, because they have seen a grade for another group's. */
export const keepsEarlierWork = (counted: CountedWork | undefined, submissionId: string | undefined) =>
  counted?.submissionId !== submissionId && counted?.grade?.released_at != null;

/**
 * Call it before a group's attempt is stored. It counts for each member, who then leaves any other group's work. Only a
 * member who has already seen a grade for that keeps it. Returns for whom it counts, and whose facts change.
 */
export async function takePart(
  tx: Db,
  assignmentId: string,
  submissionId: string,
  memberIds: readonly string[],
) {
  const earlierIds = await countedFor(tx, { id: submissionId, assignment_id: assignmentId });
  const changedIds = [...new Set([...memberIds, ...earlierIds])];
  const before = await workThatCounts(tx, { assignments: [assignmentId], studentIds: changedIds });
  const workOf = (studentId: string) => before.get(gradeKey(assignmentId, studentId));
  const countedIds = memberIds.filter((id) => !keepsEarlierWork(workOf(id), submissionId));
  if (countedIds.length === 0)
    throw new Refusal(
      "already_graded",
      "You already have a grade for the work of your earlier group, so this wouldn't count. Ask your instructor.",
    );
  // Someone who left the group while its work was withdrawn has submitted nothing, unless they have a grade.
  const leftIds = earlierIds.filter(
    (id) => !memberIds.includes(id) && workOf(id)?.isWithdrawn && !workOf(id)?.grade,
  );
  const parts = await partsOf(tx, { assignments: [assignmentId], studentIds: leftIds });
  for (const id of leftIds) {
    await tx
      .deleteFrom("counted_submissions")
      .where("assignment_id", "=", assignmentId)
      .where("student_id", "=", id)
      .execute();
    // Their work with an earlier group then counts again, so it must be possible to release its grade.
    const others = parts
      .get(gradeKey(assignmentId, id))
      ?.filter((part) => part.submissionId !== submissionId);
    if (others?.length) await countFor(tx, byTimes(others), undefined);
  }
  for (const studentId of countedIds)
    await countFor(tx, { assignmentId, studentId, submissionId }, workOf(studentId)?.submissionId);
  return { countedIds, changedIds };
}

/** Makes a submission the one that counts for a student, instead of the one that they leave. A grade that they had for it comes back. */
export async function countFor(
  tx: Db,
  { assignmentId, studentId, submissionId }: Pick<CountedWork, "assignmentId" | "studentId" | "submissionId">,
  leftId: string | undefined,
): Promise<void> {
  const decision = { submission_id: submissionId };
  await tx
    .insertInto("counted_submissions")
    .values({ assignment_id: assignmentId, student_id: studentId, ...decision })
    .onConflict((conflict) => conflict.columns(["assignment_id", "student_id"]).doUpdateSet(decision))
    .execute();
  if (leftId === submissionId) return;
  const score = (await scoresOfWork(tx, [submissionId], [studentId])).at(-1);
  if (score !== undefined) {
    const { course_id, attempt, graded_by, graded_at } = score;
    const place = {
      submission_id: submissionId,
      student_id: studentId,
      assignment_id: assignmentId,
      course_id,
    };
    await tx
      .insertInto("grades")
      .values({ ...place, attempt, graded_by, graded_at, released_at: null, release_id: null })
      .onConflict((conflict) => conflict.columns(["submission_id", "student_id"]).doNothing())
      .execute();
  }
  if (leftId === undefined) return;
  // Deletes the unreleased grade of the work that they leave, because releasing it would announce a grade that doesn't count. Its
  // scores stay, in case the work counts again.
  await tx
    .deleteFrom("grades")
    .where("submission_id", "=", leftId)
    .where("student_id", "=", studentId)
    .where("released_at", "is", null)
    .execute();
  const left = await tx
    .selectFrom("submissions")
    .selectAll()
    .where("id", "=", leftId)
    .executeTakeFirstOrThrow();
  const [student_id] = left.student_id === studentId ? await countedMembers(tx, left) : [];
  if (student_id !== undefined)
    await tx.updateTable("submissions").set({ student_id }).where("id", "=", leftId).execute();
}

/** Call it after a group has withdrawn its work. Members who took part in an earlier group's work have that again. */
export async function returnToEarlierWork(tx: Db, work: Pick<Work, "id" | "assignment_id">): Promise<void> {
  const parts = await partsOf(tx, {
    assignments: [work.assignment_id],
    studentIds: await countedFor(tx, work),
  });
  for (const all of parts.values()) {
    const others = all.filter((part) => !part.isWithdrawn);
    if (others.length > 0 && !all.some((part) => part.isWithdrawn && part.grade))
      await countFor(tx, byTimes(others), work.id);
  }
}
