/** Seeing others' work for an assignment ends your chance to submit, unless an instructor allows it. */
import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { ExtensionRow } from "#slices/activities/api.ts";
import { currentMemberships, loadEnrollmentPeriods, roleOf } from "#slices/courses/api.ts";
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
 * Whether this student can no longer submit, because they have seen others' work or their group has. What a member saw before
 * joining only stops that member. An instructor's extension excuses whatever they had seen before it.
 */
export async function hasSeenOthersWork(
  db: Db,
  assignment: AssignmentsTable,
  { personId, owner }: { readonly personId: string; readonly owner: Owner },
  extension: ExtensionRow | undefined,
): Promise<boolean> {
  const { id, course_id: courseId, group_set_id: setId } = assignment;
  const isAllowed = extension !== undefined && (await isInstructor(db, courseId, extension.updated_by));
  const since = isAllowed ? extension.updated_at : 0;

  const seen = db.selectFrom("seen_work").selectAll().where("assignment_id", "=", id);
  const [reviews, periodsOf] = await Promise.all([
    seen.where("student_id", "in", owner.memberIds).where("seen_at", ">=", since).execute(),
    loadEnrollmentPeriods(db, { courseIds: [courseId], personIds: [personId] }),
  ]);
  const members = await currentMemberships(
    db,
    setId === null ? [] : [setId],
    reviews.map((row) => row.student_id),
  );
  const stopsThem = ({ student_id, seen_at }: (typeof reviews)[number]) =>
    student_id === personId || members.some((row) => row.person_id === student_id && row.since <= seen_at);
  if (!assignment.allows_revision && reviews.some(stopsThem)) return true;

  for (const { until, taught } of periodsOf(courseId, personId).absences)
    if (taught && until >= since && (await hadOthersSubmitted(db, id, until, owner.key))) return true;
  return false;
}

async function hadOthersSubmitted(db: Db, assignmentId: string, at: number, ownerKey: string) {
  const attempt = await db
    .selectFrom("submissions")
    .innerJoin("submission_attempts", "submission_id", "submissions.id")
    .select("assignment_id")
    .where("assignment_id", "=", assignmentId)
    .where(({ eb, fn }) => eb(fn.coalesce("group_id", "student_id"), "!=", ownerKey))
    .where("received_at", "<=", at)
    .limit(1)
    .executeTakeFirst();
  return attempt !== undefined;
}

/** Admins count, unless they have another role in the course. */
async function isInstructor(db: Db, courseId: string, personId: string): Promise<boolean> {
  const role = await roleOf(db, courseId, personId);
  return role === null
    ? (await personById(db, personId))?.roles.includes("admin") === true
    : role === "instructor";
}
