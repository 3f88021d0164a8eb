/** The keys for the pseudonyms of anonymous assignments. Each has its own, which never leaves the store. */
import type { Kysely } from "kysely";
import { anyActivitiesById } from "#slices/activities/api.ts";
import { hiddenNames, type NameView, namesForGraders } from "#slices/grading/api.ts";
import type { AssignmentsTables } from "../tables.ts";

/** The key for an assignment's pseudonyms, or null if names are visible. */
export async function pseudonymKeyOf(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
): Promise<string | null> {
  const row = await db
    .selectFrom("assignment_grading")
    .select("pseudonym_key")
    .where("assignment_id", "=", assignmentId)
    .where("names_shown_at", "is", null)
    .executeTakeFirst();
  return row?.pseudonym_key ?? null;
}

/** How graders of the assignment see these students. */
export async function nameView(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
  studentIds: Iterable<string>,
): Promise<NameView> {
  return (await loadPseudonyms(db, assignmentId)) ?? namesForGraders(db, null, studentIds);
}

/** The pseudonyms of an assignment's students, or null if names are visible. */
export async function loadPseudonyms(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
): Promise<NameView | null> {
  const key = await pseudonymKeyOf(db, assignmentId);
  if (key === null) return null;
  const assignment = (await anyActivitiesById(db, [assignmentId])).get(assignmentId);
  return hiddenNames(key, { isGroupWork: assignment?.group_set_id != null });
}

/** The assignments of a course with hidden names, as a query. */
export function hiddenAssignments(db: Kysely<AssignmentsTables>, courseId: string) {
  return db
    .selectFrom("assignment_grading")
    .select("assignment_id")
    .where("course_id", "=", courseId)
    .where("pseudonym_key", "is not", null)
    .where("names_shown_at", "is", null);
}
