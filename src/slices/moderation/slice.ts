/** Everything that belongs to the moderation slice. */

import type { Slice } from "#kernel/declare/slice.ts";
import { classifyBacklog, flagMutedPost, noteNewContent } from "./classifier/backlog.ts";
import { decideCase } from "./decide-case.ts";
import { getCase } from "./get-case.ts";
import { hideContent } from "./hide-content.ts";
import { listCases } from "./list-cases.ts";
import { migrations } from "./migrations.ts";
import { caseNames, moderationNotifications } from "./notifications.ts";
import { moderationPerson } from "./person-life.ts";
import { reportContent } from "./report-content.ts";
import { setSupportContact } from "./set-support-contact.ts";
import { summarizeQueue } from "./summarize-queue.ts";
import { moderationTables } from "./tables.ts";

export const moderationSlice = {
  name: "moderation",
  grpcService: "ModerationService",
  uses: ["identity", "courses"],
  summary: "Reports, flagged posts and what moderators decide about them.",
  operations: [reportContent, listCases, getCase, decideCase, hideContent, summarizeQueue, setSupportContact],
  staysOpen: [{ reason: "Reporting abuse, which can't wait.", only: [reportContent] }],
  migrations,
  subscribers: [noteNewContent],
  schedules: [classifyBacklog],
  withinSections: [
    {
      reason: "Anyone who teaches can act on abuse in the forum and chat. See `moderatesKind`.",
      only: [reportContent, listCases, hideContent, summarizeQueue, getCase, decideCase],
    },
  ],
  openInExamRoom: [
    {
      reason: "Reporting abuse, which can't wait.",
      only: [reportContent],
      alsoFor: "other_sign_ins_and_courses",
    },
  ],
  tables: moderationTables,
  things: [caseNames],
  person: moderationPerson,
  contributes: [...moderationNotifications, flagMutedPost],
} as const satisfies Slice;
