import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, hasRole, refusalOfDecision } from "#kernel/declare/policy.ts";
import { abortJob, findJob } from "#kernel/jobs/job-admin.ts";
import { describeJob, idField, Job, operation } from "./schema.ts";

/** Cancels a job. If it is running, it is told to stop and its result is discarded. */
export const cancelJob = operation({
  name: "system.cancelJob",
  summary: "Cancels a job that is waiting, running or parked.",
  kind: "command",
  input: z.strictObject({ jobId: idField }),
  output: Job,
  policy: hasRole("admin"),
  refusals: { job_done: "failed_precondition" },
  prepare: async ({ services }) => services.slices,
  async handle(context) {
    const { input, tx, facts: slices } = context;
    const job = await findJob(tx, input.jobId);
    if (job === null) throw refusalOfDecision(denyNotFound("job"));
    if (job.state === "done") throw new Refusal("job_done", "This job is already done.");
    await abortJob(context, slices, input.jobId);
    return describeJob(tx, slices, present(await findJob(tx, input.jobId), "the job still exists"));
  },
});
