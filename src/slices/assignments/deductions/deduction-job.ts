/** Brings the grades that have a deduction up to date, in the background. */
import { z } from "zod";
import { jobFor } from "#kernel/declare/job.ts";
import { anyActivitiesById } from "#slices/activities/api.ts";
import { appliedIn, appliedOf, deductionById, papersOfKind } from "#slices/grading/api.ts";
import type { AssignmentsTables } from "../tables.ts";

/** One paper per step. Each reads the deduction again, so changes can overlap, and no one has to stop grading. */
export const deductionJob = jobFor<AssignmentsTables>()({
  name: "assignments.applyDeduction",
  title: "Update grades to a changed deduction",
  inputSchema: z.object({
    deductionId: z.string(),
    activityId: z.string(),
    partId: z.string(),
    by: z.string(),
  }),
  async run({ input: { deductionId, activityId, partId, by }, read, write, services, signal, progress }) {
    const activity = (await read((db) => anyActivitiesById(db, [activityId]))).get(activityId);
    const papers = activity && papersOfKind(services.slices, activity);
    // The course may have been deleted since.
    if (activity === undefined || papers === undefined) return { papers: 0 };
    const grades = await read((db) => papers.deducted(db, { activity, partId }));
    const ids = [
      ...new Set(grades.flatMap(({ id, deductions }) => (appliedIn(deductions, deductionId) ? id : []))),
    ];
    const total = ids.length;
    for (const [done, id] of ids.entries()) {
      signal.throwIfAborted();
      progress(done / total, `${done} of ${total} grades`);
      await write(async (step) => {
        const row = await deductionById(step.tx, deductionId);
        await papers.update({ ...step, slices: services.slices }, id, {
          deductionId,
          current: row === undefined ? null : appliedOf(row),
          by,
        });
      });
    }
    return { papers: total };
  },
});
