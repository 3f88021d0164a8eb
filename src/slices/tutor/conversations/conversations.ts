/** Rows of conversations: showing them, deleting them, and how long they're kept. */

import type { Kysely } from "kysely";
import { dayMs, hourMs } from "#base/time-units.ts";
import type { Database } from "#engines/store/port.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import { retentionRuleFor } from "#slices/consent/api.ts";
import { conversationTexts, type TutorConversationsTable, type TutorTables } from "../tables.ts";
import { tutorFiles } from "./attachments.ts";
import type { Conversation } from "./schema.ts";

/** Counted from the last question. */
export const conversationKeptMs = 365 * dayMs;

/** The conversations for the API. */
export async function conversationsOf(
  database: Database,
  rows: readonly TutorConversationsTable[],
): Promise<Conversation[]> {
  return (await conversationTexts.decrypt(database, rows)).map((row) => ({
    conversationId: row.id,
    courseId: row.course_id,
    title: row.title,
    askedAt: row.asked_at,
  }));
}

/** Deletes a conversation with its turns and files. */
export async function dropConversation(step: Step<TutorTables>, id: string): Promise<void> {
  await tutorFiles.drop(step, { conversation_id: id });
  await step.tx.deleteFrom("tutor_turns").where("conversation_id", "=", id).execute();
  await step.tx.deleteFrom("tutor_conversations").where("id", "=", id).execute();
}

function askedBefore(db: Kysely<TutorTables>, before: number, limit: number) {
  return db
    .selectFrom("tutor_conversations")
    .select("id")
    .where("asked_at", "<", before)
    .limit(limit)
    .execute();
}

/** A school can keep them for less than a year. */
export const conversationRetention = retentionRuleFor<TutorTables>()({
  kind: "tutor_conversations",
  daysMin: 7,
  daysMax: conversationKeptMs / dayMs,
  atOnce: 1,
  expired: askedBefore,
  async drop(step, rows) {
    for (const { id } of rows) await dropConversation(step, id);
  },
});

/** Deletes old conversations, and files that no one asked about. */
export const forgetConversations = scheduleFor<TutorTables>()({
  name: "tutor.forgetConversations",
  everyMs: hourMs,
  async run(run) {
    const findOld = (db: Kysely<TutorTables>) => askedBefore(db, run.now - conversationKeptMs, 1);
    if ((await run.read(findOld)).length === 0) return tutorFiles.dropUnsent(run);
    await run.write(async (step) => {
      for (const { id } of await findOld(step.tx)) await dropConversation(step, id);
    });
    return true;
  },
});
