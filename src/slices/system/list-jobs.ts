import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { jobPage } from "#kernel/jobs/job-admin.ts";
import { jobStateField } from "#kernel/jobs/progress.ts";
import { describeJob, Job, operation } from "./schema.ts";

/** Lists jobs, newest first. Parked ones have failed and need attention. */
export const listJobs = operation({
  name: "system.listJobs",
  summary: "Lists background jobs, newest first, optionally only those in one state.",
  kind: "read",
  input: z.strictObject({ ...pageFields, state: jobStateField.optional() }),
  output: pageOf(Job),
  policy: hasRole("admin"),
  examples: [
    { summary: "All jobs", input: {} },
    { summary: "Jobs that failed for good", input: { state: "parked" } },
  ],
  async handle({ input, db, slices }) {
    const page = await jobPage(db, input);
    const items = [];
    for (const job of page.items) items.push(await describeJob(db, slices, job));
    return { ...page, items };
  },
});
