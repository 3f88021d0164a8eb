import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { countHeldJobs } from "#kernel/jobs/job-admin.ts";
import { operation } from "./schema.ts";

export const getRestore = operation({
  name: "system.getRestore",
  summary: "Returns whether the school was restored and is still closed, and how many emails are on hold.",
  kind: "read",
  input: z.strictObject({}),
  output: z
    .object({
      closedSince: z.int().nullable().meta({
        description: "When the school was restored, while only admins can use it. Null once it's open.",
      }),
      heldMails: z
        .int()
        .meta({ description: "The number of emails on hold until the school is opened. 0 if it's open." }),
    })
    .meta({ id: "Restore" }),
  policy: hasRole("admin"),
  examples: [{ summary: "After a restore", input: {} }],
  async handle({ db, closedSince, slices }) {
    return { closedSince, heldMails: closedSince === null ? 0 : await countHeldJobs(db, slices) };
  },
});
