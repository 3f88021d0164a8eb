/** Deletes files that were added but never sent, and old notes of who is writing an answer. */

import { hourMs } from "#base/time-units.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { answeringMsMax } from "../schema.ts";
import type { QueriesTables } from "../tables.ts";
import { queryFiles } from "./attachments.ts";

export const dropUnsent = scheduleFor<QueriesTables>()({
  name: "queries.dropUnsent",
  everyMs: hourMs,
  async run(run) {
    await run.write(async ({ tx, now }) => {
      await tx
        .deleteFrom("query_answering")
        .where("since", "<", now - answeringMsMax)
        .execute();
    });
    return queryFiles.dropUnsent(run);
  },
});
