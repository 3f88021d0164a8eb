import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, hasRole, refusalOfDecision } from "#kernel/declare/policy.ts";
import { findJob, requeueJob } from "#kernel/jobs/job-admin.ts";
import { idField, Job, operation, withTitle } from "./schema.ts";

/** Gives a parked job all its attempts again. If it is waiting or running, nothing changes, so it's safe to repeat. */
export const retryJob = operation({
  name: "system.retryJob",
  summary: "Restarts a parked or canceled job.",
  kind: "command",
  input: z.strictObject({ jobId: idField }),
  output: Job,
  policy: hasRole("admin"),
  refusals: { job_done: "failed_precondition" },
  prepare: async ({ services }) => services.slices,
  async handle({ input, tx, now, facts: slices }) {
    const job = await findJob(tx, input.jobId);
    if (job === null) throw refusalOfDecision(denyNotFound("job"));
    if (job.state === "done")
      throw new Refusal("job_done", "This job is already done, so it can't be restarted.");
    await requeueJob(tx, input.jobId, now);
    return withTitle(slices, present(await findJob(tx, input.jobId), "the job still exists"));
  },
});
