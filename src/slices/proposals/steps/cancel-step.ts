import { z } from "zod";
import { withdrawJob } from "#kernel/jobs/job-admin.ts";
import { teachesTask } from "../policy.ts";
import { taskIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/** Does nothing if the step has ended. */
export const cancelStep = operation({
  name: "proposals.cancelStep",
  summary: "Cancels the running step. The proposals that it has made are kept.",
  kind: "command",
  input: z.strictObject({ taskId: taskIdField }),
  output: z.object({}),
  policy: teachesTask,
  async handle({ found: { row }, tx, now }) {
    if (row.job_id !== null) await withdrawJob(tx, row.job_id, now);
    return {};
  },
});
