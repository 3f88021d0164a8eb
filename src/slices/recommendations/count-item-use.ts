/**
 * Counts what students use together, once a day. If it were live, someone who watches their recommendations could
 * tell when a classmate opens something (Calandrino and others, 2011).
 */
import { setImmediate } from "node:timers/promises";
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { dayMs } from "#base/time-units.ts";
import { studyItems } from "#contributions/study-items.ts";
import { gather } from "#kernel/contributions/point.ts";
import { type JobRun, lanes } from "#kernel/declare/job.ts";
import { enqueueJob } from "#kernel/jobs/job-queue.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { coursesTakenBy, enrolledPeopleAfter, liveCourseIds, studentIdsOf } from "#slices/courses/api.ts";
import { loadPersonalized } from "#slices/skills/api.ts";
import { ofCatalog, storeItemUse } from "./item-use.ts";
import { CoUseCounter, peopleMin } from "./ranking/co-use.ts";
import { job, type RecommendationsTables } from "./tables.ts";

type Run = JobRun<RecommendationsTables, unknown>;

/** A student can have opened hundreds of materials, but takes few courses. */
const peopleAtOnce = { inCourse: 50, inCatalog: 400 };

export const countItemUse = job({
  name: "recommendations.countItemUse",
  title: "Update recommendations",
  lane: lanes.bulk,
  everyMs: dayMs,
  inputSchema: z.object({}),
  async run(run) {
    const isPersonalized = await run.read(loadPersonalized);
    const courseIds = await run.read(liveCourseIds);
    for (const [done, courseId] of courseIds.entries()) {
      run.signal.throwIfAborted();
      run.progress(done / courseIds.length, "Counting what students use together");
      await storeItemUse(run, courseId, await countInCourse(run, courseId, isPersonalized));
      await setImmediate();
    }
    await storeItemUse(run, ofCatalog, await countInCatalog(run, isPersonalized));
    return {};
  },
});

/** For the demo school and tests, which can't wait a day. */
export async function countItemUseNow(
  kernel: Pick<Kernel, "store" | "settle" | "newId">,
  now: number,
): Promise<void> {
  await kernel.store.write(({ database }) =>
    enqueueJob(database, { id: kernel.newId(now), type: countItemUse, input: {}, now }),
  );
  await kernel.settle();
}

async function countInCourse(
  { read, services }: Run,
  courseId: string,
  isPersonalized: (personId: string) => boolean,
) {
  const counter = new CoUseCounter();
  const students = [...(await read((db) => studentIdsOf(db, courseId)))].filter(isPersonalized).sort();
  if (students.length < peopleMin) return counter.result();
  for (const some of batchesOf(students, peopleAtOnce.inCourse)) {
    const uses = await read(async (db) =>
      gather(studyItems.of(services.slices), (source) => source.uses(db, courseId, some)),
    );
    uses.sort((one, other) => one.at - other.at);
    for (const own of Map.groupBy(uses, ({ studentId }) => studentId).values())
      counter.add(own.map(({ id }) => id));
    await setImmediate();
  }
  return counter.result();
}

/** Counts which courses students take together. It goes by course code, so that earlier terms count for this term's course. */
async function countInCatalog({ read }: Run, isPersonalized: (personId: string) => boolean) {
  const counter = new CoUseCounter();
  for (let after: string | undefined = ""; after !== undefined;) {
    const from: string = after;
    const people = await read((db) => enrolledPeopleAfter(db, from, peopleAtOnce.inCatalog));
    const counted = people.filter(isPersonalized);
    const taken = await read((db) => coursesTakenBy(db, counted));
    for (const own of Map.groupBy(taken, ({ personId }) => personId).values())
      counter.add(own.map(({ codeKey }) => codeKey));
    after = people.at(-1);
    await setImmediate();
  }
  return counter.result();
}
