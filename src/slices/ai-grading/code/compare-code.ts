/** Compares the programs of an assignment in the background. No model takes part. */
import { z } from "zod";
import { present } from "#base/assert.ts";
import { batchesOf } from "#base/batches.ts";
import { taskFiles } from "#contributions/grades.ts";
import { findSimilarCode } from "#engines/code-similarity/code-similarity.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { FinalFailure, jobFor, lanes } from "#kernel/declare/job.ts";
import type { Subscriber } from "#kernel/declare/subscriber.ts";
import { hasStopped, jobProgress } from "#kernel/jobs/progress.ts";
import { activityRemoved } from "#slices/activities/api.ts";
import {
  assignmentIdField,
  isStaffOfAssignment,
  listSubmitted,
  loadAttempt,
  reviewedAssignments,
} from "#slices/assignments/api.ts";
import type { CodeReport } from "../stored-values.ts";
import { type AiGradingTables, operation } from "../tables.ts";
import { comparisonOf, digestOf, loadNamed } from "./comparisons.ts";

const submissionsPerRead = 50;

export const compareCode = operation({
  name: "ai-grading.compareCode",
  summary: "Starts to look for similar programs among an assignment's submissions. It needs no model.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z.object({
    jobId: z.string().meta({ description: "If a comparison is already running, its job." }),
  }),
  policy: isStaffOfAssignment,
  async handle({ input: { assignmentId }, found: { courseId }, tx, enqueue }) {
    const earlier = await comparisonOf(tx, assignmentId);
    if (earlier && !hasStopped(await jobProgress(tx, earlier.job_id))) return { jobId: earlier.job_id };
    const job_id = await enqueue(compareJob, { courseId, assignmentId });
    await tx
      .insertInto("code_comparisons")
      .values({ assignment_id: assignmentId, course_id: courseId, job_id, report: null })
      .onConflict((conflict) => conflict.column("assignment_id").doUpdateSet({ job_id }))
      .execute();
    return { jobId: job_id };
  },
});

export const compareJob = jobFor<AiGradingTables>()<{ courseId: string; assignmentId: string }, CodeReport>({
  name: "ai-grading.comparePrograms",
  title: "Compare the programs of an assignment",
  where: "anyNode",
  lane: lanes.documents,
  attemptsMax: 2,
  inputSchema: z.object({ courseId: z.string(), assignmentId: z.string() }),
  async run({
    input: { courseId, assignmentId: id },
    read,
    services: { blobs, slices },
    signal,
    progress,
    now,
  }) {
    const assignment = (await read((db) => reviewedAssignments(db, [id]))).get(id)?.row;
    if (assignment === undefined) throw new FinalFailure("The assignment has been deleted.");
    const submitted = await read((db) => listSubmitted(db, id));
    const works = await gather([...batchesOf(submitted, submissionsPerRead)], (some) =>
      read(async (database) => {
        const ids = some.map((work) => work.id);
        const named = await loadNamed({ database, slices, now }, assignment, ids);
        return gather(ids, async (submissionId) => {
          const attempt = named.get(submissionId)?.attempt;
          const found = attempt === undefined ? null : await loadAttempt(database, submissionId, attempt);
          return found === null
            ? []
            : [{ key: { submissionId, attempt: found.attempt }, files: found.files }];
        });
      }),
    );
    // The starter code includes its former versions, because students who began early used those.
    const starter = await read((db) => gather(taskFiles.of(slices), (list) => list(db, { courseId, id }, 0)));
    const { pairs, partial, ...counts } = await findSimilarCode(
      { blobs, signal, onProgress: (fraction) => progress(fraction, `${works.length} submissions`) },
      works.map(({ files }) => files),
      [...new Map(starter.map((file) => [file.sha256, file])).values()],
    );
    const keyOf = (at: number) => present(works[at], "a result is about a submission").key;
    return {
      ...counts,
      madeAt: now,
      digest: digestOf(submitted),
      pairs: pairs.map(({ one, other, share, matches }) => ({
        one: keyOf(one),
        other: keyOf(other),
        share,
        matches,
      })),
      partialIds: partial.map((at) => keyOf(at).submissionId),
    };
  },
  async finish({ tx, input, result: report }) {
    await tx
      .updateTable("code_comparisons")
      .set({ report })
      .where("assignment_id", "=", input.assignmentId)
      .execute();
  },
});

export const forgetComparisons: Subscriber = {
  where: "once",
  name: "ai-grading.forgetComparisons",
  events: [activityRemoved],
  async take({ database, event }) {
    await tablesOf<AiGradingTables>(database)
      .deleteFrom("code_comparisons")
      .where("assignment_id", "=", String(event.data.activityId))
      .execute();
  },
};
