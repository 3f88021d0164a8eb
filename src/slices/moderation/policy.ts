/** Who may report, and who sees which cases. */
import type { Expression, ExpressionBuilder, SqlBool } from "kysely";
import type { Database } from "#engines/store/port.ts";
import { type Actor, changedBy } from "#kernel/declare/actor.ts";
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import { type CourseAccess, coursePolicy, courseRow, only, takesPart, teaches } from "#slices/courses/api.ts";
import { standInsFor, supportContactOf } from "./support-contact.ts";
import type { CasesTable, ModerationTables } from "./tables.ts";

/** Which of a course's cases someone sees. */
export interface CaseAccess {
  readonly isSupportContact: boolean;
  readonly sees: (row: Pick<CasesTable, "concern" | "author_id">) => boolean;
  /** The same as a condition for queries. */
  readonly filter: (row: ExpressionBuilder<ModerationTables, "moderation_cases">) => Expression<SqlBool>;
}

/**
 * People who teach see all cases, except for two kinds. Distress is only for the support contact, not even for admins,
 * unless it's about the contact. And no one sees a case about their own words, or they would learn who reported them.
 */
export async function loadCaseAccess(
  database: Database,
  actor: Actor,
  { courseId, access }: { readonly courseId: string; readonly access: CourseAccess },
): Promise<CaseAccess> {
  if (!teaches(access)) return { isSupportContact: false, sees: () => false, filter: (row) => row.or([]) };
  const ownId = changedBy(actor);
  // An admin who views the school as the contact isn't the contact.
  const isInPerson = actor.kind === "person" && actor.view === undefined;
  const contactId = isInPerson ? await supportContactOf(database, courseId) : null;
  const isSupportContact = contactId === ownId;
  const isStandIn =
    contactId !== null &&
    !isSupportContact &&
    (await standInsFor(database, courseId, contactId)).includes(ownId);
  return {
    isSupportContact,
    sees: ({ concern, author_id }) =>
      author_id !== ownId &&
      (concern !== "distress" || isSupportContact || (isStandIn && author_id === contactId)),
    filter(row) {
      const isOfOthers = row("author_id", "!=", ownId);
      if (isSupportContact) return isOfOthers;
      const ofContact = isStandIn ? [row("author_id", "=", contactId)] : [];
      return isOfOthers.and(row.or([row("concern", "!=", "distress"), ...ofContact]));
    },
  };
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

/** People who teach the course. For distress, only its support contact or their stand-in. */
export const moderatesCase = caseRows.policy(
  "teaches the case's course and isn't the author; for distress, is its support contact or their substitute",
  async (found, { database, actor }) =>
    (await loadCaseAccess(database, actor, found)).sees(found.row) ? allow : denyNotFound("case"),
);
