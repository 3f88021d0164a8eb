import { z } from "zod";
import { isStaffOfTask } from "../policy.ts";
import { taskIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { cancelActiveStep } from "../task/task.ts";

/** Does nothing if the step has ended. */
export const cancelStep = operation({
  name: "ai-grading.cancelStep",
  summary: "Cancels the running step. The proposals that it has made are kept.",
  kind: "command",
  input: z.strictObject({ taskId: taskIdField }),
  output: z.object({}),
  policy: isStaffOfTask,
  async handle({ found: { row }, tx, now }) {
    await cancelActiveStep(tx, row, now);
    return {};
  },
});
