/** Copies a course: reads one snapshot, writes in small steps, and shows the result only when it is complete. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { batchesOf } from "#base/batches.ts";
import { replacedInJson } from "#base/json.ts";
import { type CopyStep, copiedRowsPerStepMax } from "#kernel/declare/course-life.ts";
import { type JobRun, jobFor, lanes } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { purgeCourse } from "#kernel/schema/purge.ts";
import { courseCopied, courseCreated } from "../events.ts";
import type { Writing } from "../groups/group-members.ts";
import { enroll } from "../members/enrollments.ts";
import { copyNotesMax } from "../schema.ts";
import type { CourseCopiesTable, CoursesTables } from "../tables.ts";
import { endCopy, makeCopyType } from "./copies.ts";
import { notesOf, type PlannedPart, planCopy, plannedIds, relinked } from "./copy-plan.ts";
import { shiftedBy } from "./shifted-dates.ts";

type Run = JobRun<CoursesTables, { readonly copyId: string }>;

/** Copies what was chosen into the prepared course. A failed attempt is cleaned up and started over. */
export const makeCopy = jobFor<CoursesTables>()({
  name: makeCopyType.name,
  title: "Copy a course",
  lane: lanes.bulk,
  inputSchema: z.object({ copyId: z.string() }),
  attemptsMax: 3,
  async run(run): Promise<{ items: number }> {
    const { copyId } = run.input;
    const copy = await run.read((db) =>
      db.selectFrom("course_copies").selectAll().where("id", "=", copyId).executeTakeFirst(),
    );
    if (copy === undefined || copy.ended_at !== null) return { items: 0 };
    return { items: await copyOnce(run, copy) };
  },
  fail: (step) =>
    endCopy(
      step,
      step.input.copyId,
      step.isCanceled
        ? "An admin stopped the copy."
        : "The course couldn't be copied. Try again. An admin can find the cause in the log.",
    ),
});

async function copyOnce(run: Run, copy: CourseCopiesTable): Promise<number> {
  await clearStaged(run, copy);
  const { slices } = run.services;
  const { source, plan } = await run.read(async (db) => {
    const row = await db
      .selectFrom("courses")
      .selectAll()
      .where("id", "=", copy.source_id)
      .executeTakeFirst();
    if (row === undefined || row.trashed_at !== null) return { source: null, plan: [] };
    return { source: row, plan: await planCopy(db, { slices, courseId: row.id, choices: copy.choices }) };
  });
  if (source === null) {
    await run.write((step) => endCopy(step, copy.id, "The course was deleted before it could be copied."));
    return 0;
  }
  const total = plan.reduce((sum, { rows }) => sum + rows.length, 0);
  const newIds = await run.write(async ({ tx, newId }) => {
    await tx
      .updateTable("course_copies")
      .set({
        state: "running",
        done: 0,
        total,
        notes: notesOf(plan).slice(0, copyNotesMax),
      })
      .where("id", "=", copy.id)
      .execute();
    return new Map([
      [copy.source_id, copy.course_id],
      ...plannedIds(plan).map((id) => [id, newId()] as const),
    ]);
  });
  const facts = { copy, timeZone: source.time_zone, newIds };
  let done = 0;
  for (const planned of plan) {
    for (const rows of chunksOf(planned)) {
      run.signal.throwIfAborted();
      done += rows.length;
      await run.write(async (step) => {
        await planned.part.write(copyStep(step, facts) as never, rows as never);
        await step.tx.updateTable("course_copies").set({ done }).where("id", "=", copy.id).execute();
      });
      run.progress(done / total, `${done} of ${total} items`);
    }
  }
  await run.write((step) =>
    openCopy({ ...step, slices: run.services.slices }, copy, relinked(source.summary, newIds)),
  );
  return done;
}

/** Deletes what an earlier attempt left behind. */
async function clearStaged(run: Run, copy: CourseCopiesTable): Promise<void> {
  // Check the state instead of the job's attempt number, which doesn't count interrupted attempts.
  if (copy.state === "waiting") return;
  for (const slice of run.services.slices.toReversed())
    while (await run.write((step) => purgeCourse(step, slice, copy.course_id))) run.signal.throwIfAborted();
}

/** Makes the copy visible in one step: as a draft, taught by the person who requested it. */
async function openCopy(step: Writing, copy: CourseCopiesTable, summary: string): Promise<void> {
  const { tx, now, emit } = step;
  const { course_id: courseId, source_id: sourceId, asked_by: personId } = copy;
  await tx
    .updateTable("courses")
    .set({ staged: false, summary, updated_at: now })
    .where("id", "=", courseId)
    .execute();
  await tx
    .updateTable("course_copies")
    .set({ state: "done", ended_at: now })
    .where("id", "=", copy.id)
    .execute();
  emit(courseCreated, { courseId });
  emit(courseCopied, { courseId, sourceId });
  const teaches = await tx
    .selectFrom("enrollments")
    .select("id")
    .where("course_id", "=", sourceId)
    .where("person_id", "=", personId)
    .where("role", "=", "instructor")
    .where("ended_at", "is", null)
    .executeTakeFirst();
  // An admin who copies someone else's course manages it, but doesn't become its instructor.
  if (teaches !== undefined)
    await enroll(step, { courseId, personId, role: "instructor", origin: "creator", by: personId });
}

function chunksOf({ part, rows }: PlannedPart): Generator<readonly unknown[]> {
  const size = Math.max(1, Math.floor(copiedRowsPerStepMax / part.rowsEach));
  return batchesOf(rows, size);
}

function copyStep(
  step: Step<CoursesTables>,
  {
    copy,
    timeZone,
    newIds,
  }: {
    readonly copy: CourseCopiesTable;
    readonly timeZone: string;
    readonly newIds: ReadonlyMap<string, string>;
  },
): CopyStep<CoursesTables> {
  const shift = (at: number) => shiftedBy(at, copy.shift_days, timeZone);
  return copyStepOf(step, { courseId: copy.course_id, by: copy.asked_by, newIds, shift });
}

/** What the parts of a copy write with. `newIds` has the new id of everything that is copied. */
export function copyStepOf<AnyStep>(
  step: AnyStep,
  {
    courseId,
    by,
    newIds,
    shift,
  }: {
    readonly courseId: string;
    readonly by: string;
    readonly newIds: ReadonlyMap<string, string>;
    readonly shift: (at: number) => number;
  },
): AnyStep & Omit<CopyStep<never>, keyof Step<never>> {
  return {
    ...step,
    courseId,
    by,
    newIdOf: (id) => present(newIds.get(id), "what is copied has a new id"),
    newIdIfCopied: (id) => (id === null ? null : (newIds.get(id) ?? null)),
    shift: ((at: number | null) => (at === null ? null : shift(at))) as CopyStep<never>["shift"],
    relinked: (value) => replacedInJson(value, (json) => relinked(json, newIds)),
  };
}
