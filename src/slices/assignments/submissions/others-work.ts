/** Seeing others' work for an assignment ends your chance to submit, and your group's, unless an instructor allows it. */
import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import type { ExtensionRow } from "#slices/activities/api.ts";
import { formerMemberships, loadEnrollmentPeriods, roleOf } from "#slices/courses/api.ts";
import { personById } from "#slices/identity/api.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";
import { type Owner, ownerOf } from "./owners.ts";

type Db = Kysely<AssignmentsTables>;

/** Call it before showing a student a classmate's work. It stays with each member of their group, wherever they go. */
export async function recordSeenWork(
  database: Database,
  assignment: AssignmentsTable,
  studentId: string,
  now: number,
): Promise<void> {
  const tx = tablesOf<AssignmentsTables>(database);
  const { memberIds } = await ownerOf(tx, assignment, studentId);
  await tx
    .insertInto("seen_work")
    .values(memberIds.map((student_id) => ({ assignment_id: assignment.id, student_id, seen_at: now })))
    .onConflict((conflict) => conflict.columns(["assignment_id", "student_id"]).doUpdateSet({ seen_at: now }))
    .execute();
}

/** Lets a whole class revise their work after peer review, or ends that. */
export async function setAllowsRevision(tx: Database, assignmentId: string, allows: boolean): Promise<void> {
  await tablesOf<AssignmentsTables>(tx)
    .updateTable("assignments")
    .set({ allows_revision: allows })
    .where("id", "=", assignmentId)
    .execute();
}

/**
 * Whether this student or group can no longer submit because they have seen others' work. An instructor's extension excuses
 * whatever they had seen before it.
 */
export async function hasSeenOthersWork(
  db: Db,
  assignment: AssignmentsTable,
  owner: Owner,
  extension: ExtensionRow | undefined,
): Promise<boolean> {
  const { id, course_id: courseId, group_set_id: setId } = assignment;
  const isAllowed = extension !== undefined && (await isInstructor(db, courseId, extension.updated_by));
  const since = isAllowed ? extension.updated_at : 0;

  const seen = db.selectFrom("seen_work").select("seen_at").where("assignment_id", "=", id);
  const [reviews, periodsOf] = await Promise.all([
    seen.where("student_id", "in", owner.memberIds).execute(),
    loadEnrollmentPeriods(db, { courseIds: [courseId], personIds: owner.memberIds }),
  ]);
  if (!assignment.allows_revision && reviews.some(({ seen_at }) => seen_at >= since)) return true;

  for (const { until, taught } of owner.memberIds.flatMap((each) => periodsOf(courseId, each).absences))
    if (taught && until >= since && (await hadWork(db, id, until, "!=", owner.key))) return true;

  // An instructor who moves a student means them to work in the new group.
  for (const { group_id, until, ended_by } of await formerMemberships(
    db,
    setId === null ? [] : [setId],
    owner.memberIds,
  ))
    if (
      group_id !== owner.key &&
      until >= since &&
      (await hadWork(db, id, until, "=", group_id)) &&
      !(await isInstructor(db, courseId, ended_by))
    )
      return true;
  return false;
}

/** Whether this owner, or any other one, had submitted by then. A group's members also read its draft. */
async function hadWork(
  db: Db,
  assignmentId: string,
  at: number,
  is: "=" | "!=",
  ownerKey: string,
): Promise<boolean> {
  const attempts = db
    .selectFrom("submissions")
    .innerJoin("submission_attempts", "submission_id", "submissions.id")
    .select("assignment_id")
    .where("assignment_id", "=", assignmentId)
    .where(({ eb, fn }) => eb(fn.coalesce("group_id", "student_id"), is, ownerKey))
    .where("received_at", "<=", at);
  const drafts = evenInView(db)
    .selectFrom("submission_drafts")
    .select("assignment_id")
    .where("assignment_id", "=", assignmentId)
    .where("owner_key", "=", ownerKey)
    .where(({ eb, fn }) => eb(fn.coalesce("created_at", "updated_at"), "<=", at));
  return (
    (await attempts.limit(1).execute()).length > 0 || (is === "=" && (await drafts.execute()).length > 0)
  );
}

/** Admins count, unless they have another role in the course. */
async function isInstructor(db: Db, courseId: string, personId: string): Promise<boolean> {
  const role = await roleOf(db, courseId, personId);
  return role === null
    ? (await personById(db, personId))?.roles.includes("admin") === true
    : role === "instructor";
}
