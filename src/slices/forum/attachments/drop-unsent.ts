/** Deletes files that were added but never sent, and old notes of who is writing an answer. */

import { hourMs } from "#base/time-units.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { answeringMsMax } from "../schema.ts";
import type { ForumTables } from "../tables.ts";
import { threadFiles } from "./attachments.ts";

export const dropUnsent = scheduleFor<ForumTables>()({
  name: "forum.dropUnsent",
  everyMs: hourMs,
  async run(run) {
    await run.write(async ({ tx, now }) => {
      await tx
        .deleteFrom("thread_answering")
        .where("since", "<", now - answeringMsMax)
        .execute();
    });
    return threadFiles.dropUnsent(run);
  },
});
