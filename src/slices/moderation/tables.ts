/** The tables of the moderation slice. */

import type { Kysely } from "kysely";
import { flag, integer, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { encryptedTexts } from "#kernel/encryption/encrypted-texts.ts";
import type { CaseState, Concern, ReportReason } from "./schema.ts";

export const moderationTables = declareTables({
  /** One concern about one post or message. */
  moderation_cases: table({
    columns: {
      id: text,
      course_id: text,
      kind: text,
      content_id: text,
      concern: text.as<Concern>(),
      state: text.as<CaseState>(),
      author_id: text,
      /** A copy of the text, so that editing or deleting it doesn't remove the evidence. */
      body: text,
      /** The passage that the classifier flagged. Null if it didn't. */
      flagged_text: text.orNull,
      /**
       * Whether the decision on this case trains the classifier. A report of spam doesn't set this, because hiding
       * spam doesn't mean that its text is abusive.
       */
      is_example: flag,
      opened_at: integer,
      decided_by: text.orNull,
      version: integer,
    },
    assistantsMay: "do anything",
    key: ["id"],
    unique: { moderation_cases_by_content: ["course_id", "content_id", "kind", "concern"] },
    indexes: { moderation_cases_by_state: ["course_id", "concern", "state", "id"] },
    distributedBy: "course_id",
    personal: ["author_id", "body", "flagged_text", "decided_by"],
    // These texts can be copies of direct messages.
    encrypted: ["body", "flagged_text"],
    person: { theirs: ["author_id"], authored: ["decided_by"], shown: { by: "cases" }, isPrivate: true },
  }),

  moderation_reports: table({
    columns: {
      id: text,
      course_id: text,
      case_id: text,
      reporter_id: text,
      reason: text.as<ReportReason>(),
      note: text,
      created_at: integer,
    },
    key: ["id"],
    indexes: { moderation_reports_by_case: ["course_id", "case_id"] },
    distributedBy: "course_id",
    personal: ["reporter_id", "note"],
    person: { theirs: ["reporter_id"], shown: "Reports", isPrivate: true },
  }),

  /** Content that waits for the classifier. */
  moderation_backlog: table({
    columns: {
      id: text,
      course_id: text,
      kind: text,
      content_id: text,
      author_id: text,
    },
    key: ["id"],
    indexes: { moderation_backlog_by_course: ["course_id", "id"] },
    personal: ["author_id"],
    person: { theirs: ["author_id"], shown: { never: "only a place in a queue" }, inView: false },
  }),

  /** The support contact that an instructor chose. `id` is the course's. */
  moderation_contacts: table({
    columns: { id: text, course_id: text, person_id: text },
    key: ["id"],
    personal: ["person_id"],
    person: { theirs: ["person_id"], shown: "Courses as support contact", inView: true },
  }),
});

export type ModerationTables = RowsOf<typeof moderationTables>;
export type CasesTable = ModerationTables["moderation_cases"];
export type BacklogTable = ModerationTables["moderation_backlog"];

export type Db = Kysely<ModerationTables>;

/** Declares an operation with these tables. */
export const operation = operationFor<ModerationTables>();

export const caseTexts = encryptedTexts(moderationTables, "moderation_cases");
