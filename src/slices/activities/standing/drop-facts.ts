/** Deletes the facts of an activity that was deleted for good. */

import { z } from "zod";
import { jobFor } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ActivitiesTables } from "../tables.ts";

const ownersPerStep = 200;

/** A class has too many rows for one command. */
export const dropFactsJob = jobFor<ActivitiesTables>()({
  name: "activities.dropFacts",
  title: "Delete what students did in an activity",
  inputSchema: z.object({ activityId: z.string() }),
  async run({ input: { activityId }, write }) {
    const dropSome = async ({ tx }: Step<ActivitiesTables>) => {
      const some = tx
        .selectFrom("activity_facts")
        .select("owner_id")
        .where("activity_id", "=", activityId)
        .limit(ownersPerStep);
      const { numDeletedRows } = await tx
        .deleteFrom("activity_facts")
        .where("activity_id", "=", activityId)
        .where("owner_id", "in", some)
        .executeTakeFirstOrThrow();
      return numDeletedRows > 0;
    };
    while (await write(dropSome));
    return {};
  },
});
