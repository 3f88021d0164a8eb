/** Decides who takes part in a group's attempt when it comes in. `belonging.ts` says which of a student's submissions counts. */

import type { Kysely } from "kysely";
import { sql } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { rolesIn } from "#slices/courses/api.ts";
import { peopleOfAttempt } from "../assignment/whom-it-concerns.ts";
import type { AssignmentsTables, SubmissionsTable } from "../tables.ts";
import type { CountedWork } from "./belonging.ts";
import { latestOf, partsOf, workThatCounts } from "./belonging.ts";

type Db = Kysely<AssignmentsTables>;
type Work = Pick<SubmissionsTable, "id" | "assignment_id" | "student_id" | "group_id" | "attempt">;

const decisionsIn = (db: Db, assignmentId: string) =>
  db.selectFrom("counted_submissions").where("assignment_id", "=", assignmentId);

/** Everyone whose current work a submission is, even if only by an earlier attempt. */
export async function countedFor(db: Db, work: Pick<Work, "id" | "assignment_id">): Promise<string[]> {
  const rows = await decisionsIn(db, work.assignment_id)
    .select("student_id")
    .where("submission_id", "=", work.id)
    .orderBy("student_id")
    .execute();
  return rows.map((row) => row.student_id);
}

/** Everyone who gets an attempt's grade: the student, or the members who took part. Those who have submitted with another group since come last. */
export async function countedMembers(db: Db, work: Work, attempt = work.attempt): Promise<readonly string[]> {
  if (work.group_id === null) return [work.student_id];
  const members = new Set(await peopleOfAttempt(db, { submissionId: work.id, attempt }));
  const current = (await countedFor(db, work)).filter((id) => members.has(id));
  return [...new Set([...current, ...members])];
}

/** Everyone who took part in any attempt of a group's submission. */
export async function everyMemberOf(db: Db, { id }: Pick<Work, "id">): Promise<Set<string>> {
  const members = db.selectFrom("submission_members").select("student_id").where("submission_id", "=", id);
  return new Set((await members.orderBy("student_id").execute()).map((row) => row.student_id));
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

/** Whether a student has no part in a late attempt of this submission, because they have submitted with another group. */
export const keepsEarlierWork = (counted: CountedWork | undefined, submissionId: string | undefined) =>
  counted !== undefined && counted.submissionId !== submissionId && !counted.isWithdrawn;

/** Call it before a group's attempt is stored. Returns the members who take part in it, and whose facts change. */
export async function takePart(
  tx: Db,
  { assignmentId, submissionId }: Pick<CountedWork, "assignmentId" | "submissionId">,
  {
    personId,
    memberIds,
    isLate,
  }: { readonly personId: string; readonly memberIds: readonly string[]; isLate(): Promise<boolean> },
) {
  const earlierIds = await countedFor(tx, { id: submissionId, assignment_id: assignmentId });
  const changedIds = [...new Set([...memberIds, ...earlierIds])];
  const before = await partsOf(tx, { assignments: [assignmentId], studentIds: changedIds });
  const partsOfStudent = (id: string) => before.get(gradeKey(assignmentId, id)) ?? [];
  const withOthers = memberIds.filter(
    (id) =>
      !earlierIds.includes(id) && partsOfStudent(id).some((part) => keepsEarlierWork(part, submissionId)),
  );
  const leftOut = withOthers.length > 0 && (await isLate()) ? withOthers : [];
  const countedIds = memberIds.filter((id) => !leftOut.includes(id));
  if (!countedIds.includes(personId))
    throw new Refusal(
      "already_graded",
      "The due date has passed, so the work that was submitted with your earlier group counts for you. Another member can submit this, or your instructor can give the group an extension.",
    );
  // Someone who left the group while its work was withdrawn has submitted nothing with it, unless they have a grade.
  for (const id of earlierIds.filter((each) => !memberIds.includes(each))) {
    const own = partsOfStudent(id).find((part) => part.submissionId === submissionId);
    if (!own?.isWithdrawn || own.grade) continue;
    const others = partsOfStudent(id).filter((part) => part !== own);
    if (others.length > 0) await countFor(tx, latestOf(others));
    else
      await tx
        .deleteFrom("counted_submissions")
        .where("assignment_id", "=", assignmentId)
        .where("student_id", "=", id)
        .execute();
  }
  for (const studentId of countedIds.filter((id) => !earlierIds.includes(id)))
    await countFor(tx, { assignmentId, studentId, submissionId });
  return { countedIds, changedIds };
}

/** Makes a submission a student's current one. The one that they leave gets another member as its owner, if it has one. */
export async function countFor(
  tx: Db,
  { assignmentId, studentId, submissionId }: Pick<CountedWork, "assignmentId" | "studentId" | "submissionId">,
  { isChosen = false } = {},
): Promise<void> {
  const decision = { submission_id: submissionId, is_chosen: isChosen };
  await tx
    .insertInto("counted_submissions")
    .values({ assignment_id: assignmentId, student_id: studentId, ...decision })
    .onConflict((conflict) => conflict.columns(["assignment_id", "student_id"]).doUpdateSet(decision))
    .execute();
  const owned = tx.selectFrom("submissions").selectAll().where("student_id", "=", studentId);
  for (const left of await owned.where("assignment_id", "=", assignmentId).execute()) {
    const [student_id = studentId] = left.id === submissionId ? [] : await countedMembers(tx, left);
    if (student_id !== studentId)
      await tx.updateTable("submissions").set({ student_id }).where("id", "=", left.id).execute();
  }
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
      await countFor(tx, latestOf(others));
  }
}
