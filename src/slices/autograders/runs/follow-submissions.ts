/** What puts attempts in line: a submission, and a rerun for everyone. */

import { z } from "zod";
import type { Time } from "#base/time.ts";
import { hasCome } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Subscriber } from "#kernel/declare/subscriber.ts";
import {
  attemptsAfter,
  loadHistory,
  placeOfAttempt,
  submissionDeleted,
  submissionReceived,
} from "#slices/assignments/api.ts";
import { runOf, runsOfSubmission, setRun, settingsOf } from "../rows.ts";
import { isAboutFiles } from "../stored-values.ts";
import type { AutogradersTables, RunRow, Writing } from "../tables.ts";
import { job } from "../tables.ts";
import { queueRun } from "./queue.ts";

/** The attempts that count toward the daily limit at `now`, by their time. Those in which no code ran don't. */
export function countedRuns(
  runs: readonly Pick<RunRow, "attempt" | "is_withheld" | "failure">[],
  attempts: readonly { readonly attempt: number; readonly received_at: number }[],
  now: Time,
): number[] {
  const counts = new Set(
    runs
      .filter((run) => !run.is_withheld && !isAboutFiles(run.failure) && run.failure !== "build")
      .map((run) => run.attempt),
  );
  return attempts
    .filter((each) => counts.has(each.attempt) && !hasCome(each.received_at + dayMs, now))
    .map((each) => each.received_at);
}

/** Puts a new attempt in line, unless it has a run already. */
export async function testAttempt(step: Writing, submission_id: string, attempt: number): Promise<void> {
  const history = await loadHistory(step.tx, submission_id, null);
  const settings = history && (await settingsOf(step.tx, history.assignment.id));
  const receivedAt = history?.attempts.find((each) => each.attempt === attempt)?.received_at;
  if (!history || !settings || receivedAt === undefined) return;
  if ((await runOf(step.tx, { submission_id, attempt })) !== undefined) return;
  const used = countedRuns(
    await runsOfSubmission(step.tx, submission_id),
    history.attempts,
    receivedAt,
  ).length;
  const { id: assignment_id, course_id } = history.assignment;
  // A limit never refuses work, and the attempt that counts must have a score.
  const is_withheld = settings.runs_per_day !== null && used >= settings.runs_per_day;
  await queueRun(step, { submission_id, attempt, assignment_id, course_id, is_rerun: false, is_withheld });
}

/** After a merge, runs follow their attempts. After an erasure, they are deleted. */
async function moveOrDelete(step: Writing, submissionId: string): Promise<void> {
  for (const run of await runsOfSubmission(step.tx, submissionId)) {
    const place = await placeOfAttempt(tablesOf(step.tx), submissionId, run.attempt);
    const moved = { submission_id: place.submissionId, attempt: place.attempt };
    if (place.submissionId === submissionId || (await runOf(step.tx, moved)) !== undefined) continue;
    await setRun(step.tx, run, { ...moved, state: "done" });
    if (run.state !== "done") await queueRun(step, { ...run, ...moved });
  }
  await step.tx.deleteFrom("test_runs").where("submission_id", "=", submissionId).execute();
}

export const followSubmissions: Subscriber = {
  where: "once",
  name: "autograders.followSubmissions",
  events: [submissionReceived, submissionDeleted],
  async take({ database, event: { type, data }, inStep }) {
    const submissionId = String(data.submissionId);
    if (type === submissionDeleted.type)
      return inStep<AutogradersTables>((step) => moveOrDelete(step, submissionId));
    if ((await settingsOf(tablesOf(database), String(data.assignmentId))) !== undefined)
      await inStep<AutogradersTables>((step) => testAttempt(step, submissionId, Number(data.attempt)));
  },
};

const queuedPerStep = 10;

/** Puts every attempt in the line for reruns, because any can be the best. */
export const rerunJob = job({
  name: "autograders.rerunTests",
  title: "Test all submissions again",
  inputSchema: z.object({ courseId: z.string(), assignmentId: z.string() }),
  async run({ input: { courseId, assignmentId }, write }) {
    for (let afterId: string | null = ""; afterId !== null;) {
      const after: string = afterId;
      afterId = await write(async (step) => {
        if ((await settingsOf(step.tx, assignmentId)) === undefined) return null;
        const attempts = await attemptsAfter(step.tx, assignmentId, after, queuedPerStep);
        for (const { submissionId, attempt } of attempts)
          await queueRun(step, {
            submission_id: submissionId,
            attempt,
            assignment_id: assignmentId,
            course_id: courseId,
            is_rerun: true,
          });
        return attempts.at(-1)?.submissionId ?? null;
      });
    }
    return {};
  },
});
