/** A complete node that also knows the proof's jobs. */
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { readEvents } from "#kernel/events/event-log.ts";
import type { EventLogTables } from "#kernel/events/event-log-tables.ts";
import { countOpenJobs, findJob } from "#kernel/jobs/job-admin.ts";
import { enqueueJob } from "#kernel/jobs/job-queue.ts";
import { serveForParent } from "../../../nemesis/own-node.ts";
import { effectHappened, failsAtFirst, trialJobs, trialSlice } from "./slice.ts";

export type Question =
  | { readonly kind: "enqueue"; readonly from: number; readonly to: number }
  | { readonly kind: "count" | "outcome" };

export type Outcome = Awaited<ReturnType<typeof outcome>>;

/** Safe to repeat, because the parent asks again if the answer is lost. */
async function enqueue(database: Database, from: number, to: number): Promise<null> {
  if ((await findJob(database, `${from}`)) !== null) return null;
  for (let number = from; number < to; number++) {
    const type = present(trialJobs[number % trialJobs.length], "a kind of job");
    const courseId = `course-${number % 20}`;
    await enqueueJob(database, { id: `${number}`, type, input: { number }, now: Date.now(), courseId });
  }
  return null;
}

async function outcome(database: Database) {
  const events = await readEvents(database, { after: 0, limit: Number.MAX_SAFE_INTEGER });
  const jobs = await tablesOf<EventLogTables>(database).selectFrom("jobs").select(["id", "fence"]).execute();
  return {
    effects: events.filter(effectHappened.matches).map(({ data }) => data),
    interrupted: jobs.filter(({ id, fence }) => fence > (failsAtFirst(Number(id)) ? 2 : 1)).length,
  };
}

await serveForParent<Question>({ slices: [...slices, trialSlice] }, async ({ store }, question) => {
  if (question.kind === "enqueue")
    return store.write(({ database }) => enqueue(database, question.from, question.to));
  return store.read<object>(question.kind === "count" ? countOpenJobs : outcome, { strong: true });
});
