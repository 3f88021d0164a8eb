import { z } from "zod";
import { hasStopped, jobField, jobProgress } from "#kernel/jobs/progress.ts";
import { assignmentIdField, isStaffOfAssignment, listSubmitted } from "#slices/assignments/api.ts";
import { operation } from "../tables.ts";
import { comparisonOf, digestOf, loadCurrentPairs, loadNamed } from "./comparisons.ts";

export const ComparedSubmission = z
  .object({
    submissionId: z.string(),
    name: z.string().meta({ description: "A pseudonym while names are hidden." }),
  })
  .meta({ id: "ComparedSubmission" });

export const shareField = z.number().meta({
  description:
    "How much of the shorter program is also in the other, from 0 to 1. Starter code doesn't count.",
});

const partialShownMax = 50;
const shown = ({ submissionId, name }: z.output<typeof ComparedSubmission>) => ({ submissionId, name });

/** The report of `compareCode`. It's a reason to look, so nothing here flags a student or changes a grade. */
export const getCodeSimilarity = operation({
  name: "ai-grading.getCodeSimilarity",
  summary:
    "Lists the pairs of an assignment's programs that are alike, apart from names, comments and layout.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z.object({
    job: jobField,
    madeAt: z
      .int()
      .nullable()
      .meta({ description: "Milliseconds UTC. Null without a report, and while a new one is made." }),
    compared: z.int().meta({ description: "How many submissions had code." }),
    isOutdated: z
      .boolean()
      .meta({ description: "Whether submissions have changed since. Their pairs are left out." }),
    pairs: z
      .array(
        z
          .object({ one: ComparedSubmission, other: ComparedSubmission, share: shareField })
          .meta({ id: "SimilarPrograms" }),
      )
      .meta({ description: "The most similar first." }),
    leftOut: z.int().meta({ description: "How many less similar pairs didn't fit in the report." }),
    partial: z.array(ComparedSubmission).meta({
      description: `Up to ${partialShownMax} submissions with files that were too large or damaged.`,
    }),
  }),
  policy: isStaffOfAssignment,
  async handle({ found: { row }, db, slices, now }) {
    const { report = null, job_id } = (await comparisonOf(db, row.id)) ?? {};
    const job = job_id === undefined ? null : await jobProgress(db, job_id);
    if (report === null || !hasStopped(job))
      return { job, madeAt: null, compared: 0, isOutdated: false, pairs: [], leftOut: 0, partial: [] };
    const looking = { database: db, slices, now };
    const pairs = await loadCurrentPairs(looking, row, report.pairs);
    const partialIds = report.partialIds.slice(0, partialShownMax);
    const partial = await loadNamed(looking, row, partialIds);
    return {
      job,
      madeAt: report.madeAt,
      compared: report.compared,
      isOutdated:
        pairs.length < report.pairs.length || report.digest !== digestOf(await listSubmitted(db, row.id)),
      pairs: pairs.map(({ one, other, share }) => ({ one: shown(one), other: shown(other), share })),
      leftOut: report.total - report.pairs.length,
      partial: partialIds.flatMap((id) => partial.get(id) ?? []).map(shown),
    };
  },
});
