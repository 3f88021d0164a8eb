/** Deletes old requests and usage, a limited number at a time. */

import { hourMs } from "#base/time-units.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { forgetSilentDownloads } from "../files/files.ts";
import { requestRetentionMs, usageRetentionMs } from "../schema.ts";
import type { LanguageModelsTables } from "../tables.ts";
import { monthOf } from "./usage.ts";

const chunkMax = 100;

export const trimRecords = scheduleFor<LanguageModelsTables>()({
  name: "language-models.trimRecords",
  everyMs: hourMs,
  async run({ read, write, now }) {
    const firstMonth = monthOf(new Date(now - usageRetentionMs).toISOString());
    const old = await read(async (db) => ({
      language_model_requests: await db
        .selectFrom("language_model_requests")
        .select("id")
        .where("sent_at", "<", now - requestRetentionMs)
        .limit(chunkMax)
        .execute(),
      language_model_usage: await db
        .selectFrom("language_model_usage")
        .select("id")
        .where("month", "<", firstMonth)
        .limit(chunkMax)
        .execute(),
    }));
    for (const table of ["language_model_requests", "language_model_usage"] as const) {
      const ids = old[table].map(({ id }) => id);
      if (ids.length > 0) await write(({ tx }) => tx.deleteFrom(table).where("id", "in", ids).execute());
    }
    await forgetSilentDownloads({ read, write }, now);
    return Object.values(old).some((rows) => rows.length === chunkMax);
  },
});
