/** The keys for the pseudonyms of anonymous assignments. Each has its own, which never leaves the store. */
import type { Kysely } from "kysely";
import { type NameView, namesForGraders } from "#slices/grading/api.ts";
import type { AssignmentsTables } from "../tables.ts";

/** The key for an assignment's pseudonyms, or null if names are visible. */
export async function pseudonymKeyOf(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
): Promise<string | null> {
  return (await pseudonymKeys(db, [assignmentId])).get(assignmentId) ?? null;
}

/** The assignments with hidden names, with their keys. */
export async function pseudonymKeys(
  db: Kysely<AssignmentsTables>,
  assignmentIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  if (assignmentIds.length === 0) return new Map();
  const rows = await db
    .selectFrom("assignment_grading")
    .select(["assignment_id", "pseudonym_key"])
    .where("assignment_id", "in", [...new Set(assignmentIds)])
    .where("pseudonym_key", "is not", null)
    .where("names_shown_at", "is", null)
    .execute();
  return new Map(rows.map((row) => [row.assignment_id, row.pseudonym_key ?? ""]));
}

/** How graders of the assignment see these students. */
export async function nameView(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
  studentIds: Iterable<string>,
): Promise<NameView> {
  return namesForGraders(db, await pseudonymKeyOf(db, assignmentId), studentIds);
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
