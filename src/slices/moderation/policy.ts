/** Who may report, and who sees which cases. */
import type { Expression, ExpressionBuilder, SqlBool } from "kysely";
import type { CourseAccess } from "#contributions/membership.ts";
import type { Viewing } from "#contributions/subject.ts";
import { changedBy } from "#kernel/declare/actor.ts";
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import {
  coursePolicy,
  courseRow,
  isAmong,
  isLimited,
  only,
  takesPart,
  teaches,
} from "#slices/courses/api.ts";
import { type ModeratedContent, moderatedContent } from "./content.ts";
import { standInsFor, supportContactOf } from "./support-contact.ts";
import type { CasesTable, ModerationTables } from "./tables.ts";

/** Which of a course's cases someone sees. */
export interface CaseAccess {
  readonly isSupportContact: boolean;
  readonly sees: (row: Pick<CasesTable, "concern" | "author_id" | "kind">) => boolean;
  /** The same as a condition for queries. */
  readonly filter: (row: ExpressionBuilder<ModerationTables, "moderation_cases">) => Expression<SqlBool>;
}

/**
 * Whether someone moderates this kind of content. Assistants who are limited to their sections don't moderate coursework, because
 * a peer review often involves students of different sections.
 */
export const moderatesKind = (access: CourseAccess, { isCoursework }: ModeratedContent) =>
  !(isCoursework && isLimited(access));

/**
 * People who teach see the cases of all kinds that they moderate. But distress is only for the support contact, not even for
 * admins, unless it's about the contact. And no one sees a case about their own words, or they would learn who reported them.
 */
export async function loadCaseAccess(
  { database, actor, slices = [] }: Omit<Viewing, "now">,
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
  const kinds = isLimited(access)
    ? moderatedContent.of(slices).flatMap((each) => (moderatesKind(access, each) ? each.kind : []))
    : undefined;
  return {
    isSupportContact,
    sees: ({ concern, author_id, kind }) =>
      author_id !== ownId &&
      (concern === "distress"
        ? isSupportContact || (isStandIn && author_id === contactId)
        : (kinds?.includes(kind) ?? true)),
    filter(row) {
      const isDistress = row("concern", "=", "distress");
      const seen: Expression<SqlBool>[] = [
        row("concern", "!=", "distress").and(isAmong("kind", kinds && new Set(kinds))),
      ];
      if (isSupportContact) seen.push(isDistress);
      if (isStandIn) seen.push(isDistress.and("author_id", "=", contactId));
      return row("author_id", "!=", ownId).and(row.or(seen));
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
  async (found, question) =>
    (await loadCaseAccess(question, found)).sees(found.row) ? allow : denyNotFound("case"),
);
