import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, hasRole, refusalOfDecision } from "#kernel/declare/policy.ts";
import { findJob, requeueJob } from "#kernel/jobs/job-admin.ts";
import { describeJob, idField, Job, operation } from "./schema.ts";

/** Gives a job all its attempts again. If it is running or hasn't started yet, nothing changes. */
export const retryJob = operation({
  name: "system.retryJob",
  summary: "Restarts a job that is parked, canceled or waiting for its next attempt.",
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
    return describeJob(tx, slices, present(await findJob(tx, input.jobId), "the job still exists"));
  },
});
