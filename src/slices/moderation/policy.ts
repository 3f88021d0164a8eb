/** Who may report, and who sees which cases. */
import type { Database } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { allow, denyNotFound, isPerson } from "#kernel/declare/policy.ts";
import { type CourseAccess, coursePolicy, courseRow, only, takesPart, teaches } from "#slices/courses/api.ts";
import { Concern } from "./schema.ts";
import { supportContactOf } from "./support-contact.ts";
import type { CasesTable, ModerationTables } from "./tables.ts";

/** The concerns whose cases the actor sees in a course. Not even admins see distress, unless they're the contact. */
export async function concernsSeenBy(
  database: Database,
  actor: Actor,
  { courseId, access }: { readonly courseId: string; readonly access: CourseAccess },
): Promise<readonly Concern[]> {
  if (!teaches(access)) return [];
  const contactId = await supportContactOf(database, courseId);
  // An admin who views the school as the contact isn't the contact.
  const isContact = actor.kind === "person" && actor.personId === contactId && actor.view === undefined;
  return Concern.options.filter((concern) => concern !== "distress" || isContact);
}

/** No one sees a case about their own words, or they would learn who reported them. */
export function isCaseSeen(
  row: Pick<CasesTable, "concern" | "author_id">,
  actor: Actor,
  concerns: readonly Concern[],
): boolean {
  return concerns.includes(row.concern) && !isPerson(actor, row.author_id);
}

/** Everyone who reads what others write in the course. */
export const reportsInCourse = coursePolicy(
  "is a student of the course or teaches it",
  only(takesPart, "Observers of a course can't see or report its posts."),
);

const caseRows = courseRow<ModerationTables>()({
  table: "moderation_cases",
  noun: "case",
  idField: "caseId",
});

/** People who teach the course. For distress, only its support contact. */
export const moderatesCase = caseRows.policy(
  "teaches the case's course and isn't the author; for distress, is its support contact",
  async (found, { database, actor }) =>
    isCaseSeen(found.row, actor, await concernsSeenBy(database, actor, found)) ? allow : denyNotFound("case"),
);
