import { z } from "zod";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { isStaffOfActivity } from "#slices/activities/api.ts";
import { Deduction, deductionOf, deductionsOf, partFields } from "#slices/grading/api.ts";
import { operation } from "../tables.ts";
import { deductionJob } from "./deduction-job.ts";

/** `job` is a change that hasn't reached every paper yet. */
export const listDeductions = operation({
  name: "assignments.listDeductions",
  summary: "Lists the deductions that the graders of an assignment or a quiz question share.",
  kind: "read",
  input: z.strictObject(partFields),
  output: z.object({ items: z.array(Deduction), job: jobField }),
  policy: isStaffOfActivity,
  async handle({ input: { partId = "" }, found: { row: activity }, db }) {
    return {
      items: (await deductionsOf(db, { activity, partId })).map(deductionOf),
      job: await jobAbout(db, [deductionJob], partId || activity.id),
    };
  },
});
