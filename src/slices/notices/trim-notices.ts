/** Deletes old notifications, emails and reminders, a limited number at a time. */

import { z } from "zod";
import { lanes } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { noticeRetentionMs } from "./schema.ts";
import { job, type NoticesTables } from "./tables.ts";

const chunkMax = 150;

export const trimNotices = job({
  name: "notices.trimNotices",
  title: "Delete old notifications",
  lane: lanes.bulk,
  everyMs: 24 * 3_600_000,
  inputSchema: z.object({}),
  async run({ write, signal }) {
    while (await write(trimSome)) signal.throwIfAborted();
    return {};
  },
});

/** Returns whether there may be more. */
async function trimSome({ tx, now }: Step<NoticesTables>): Promise<boolean> {
  const before = now - noticeRetentionMs;
  const notices = await tx
    .deleteFrom("notices")
    .where("id", "in", (each) =>
      each.selectFrom("notices").select("id").where("created_at", "<", before).limit(chunkMax),
    )
    .executeTakeFirst();
  const mails = await tx
    .deleteFrom("notice_mails")
    .where("id", "in", (each) =>
      each.selectFrom("notice_mails").select("id").where("made_at", "<", before).limit(chunkMax),
    )
    .executeTakeFirst();
  await tx.deleteFrom("reminders").where("reminded_at", "<", before).execute();
  return [notices, mails].some(({ numDeletedRows }) => Number(numDeletedRows) === chunkMax);
}
