/**
 * The history of each student's points in an activity. It's written where facts are recorded and where grades are compared, so
 * no kind of work has to keep it.
 */

import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { WatchedCommand } from "#kernel/contributions/grade-changes.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { occasionOf } from "#kernel/declare/step.ts";
import type { ActivitiesTables, Facts, FactsRow } from "../tables.ts";

const entriesPerCommand = 50;
const entriesPerJob = 200;

type Scores = Pick<Facts, "hundredths" | "attempts"> | null;

/** The points of each attempt that differ, before and after. Null is no score. */
export function changedScores(before: Scores, after: Scores): [number | null, number | null][] {
  const [old, current] = [scoresByAttempt(before, after), scoresByAttempt(after, before)];
  return [...new Set([...old.keys(), ...current.keys()])]
    .map((attempt): [number | null, number | null] => [
      old.get(attempt) ?? null,
      current.get(attempt) ?? null,
    ])
    .filter(([from, to]) => from !== to);
}

/**
 * The points by attempt number. Facts with a single attempt don't store its number, so we take that of the attempt in `other`
 * with the same points, or else of the first.
 */
function scoresByAttempt(facts: Scores, other: Scores): Map<number, number | null> {
  if (facts?.attempts) return new Map(facts.attempts.map(({ attempt, hundredths }) => [attempt, hundredths]));
  const hundredths = facts?.hundredths ?? null;
  const same = other?.attempts?.find((each) => each.hundredths === hundredths) ?? other?.attempts?.[0];
  return new Map([[same?.attempt ?? 1, hundredths]]);
}

/** Adds what differs between two facts of one student. Points that the student earns by finishing an attempt don't count as a change. */
export async function recordScoreChanges(
  tx: Database,
  before: FactsRow | null,
  after: FactsRow | null,
): Promise<void> {
  const [occasion, facts] = [occasionOf(tx), after ?? before];
  if (occasion === undefined || facts === null) return;
  const { activity_id, course_id, owner_id: student_id } = facts;
  const changed_by = occasion.personId ?? null;
  const common = { activity_id, course_id, student_id, changed_by, changed_at: occasion.now };
  const waivers = (each: Scores) => each?.attempts?.filter(({ isWaived }) => isWaived).length ?? 0;
  if (after !== null && waivers(before) !== waivers(after)) {
    const points = { hundredths_before: after.hundredths, hundredths_after: after.hundredths };
    await addEntries(tx, waivers(after) > waivers(before) ? "waived" : "unwaived", [
      { ...common, ...points, id: occasion.newId() },
    ]);
  }
  for (const [hundredths_before, hundredths_after] of changedScores(before, after)) {
    if (hundredths_before === null && (changed_by ?? student_id) === student_id) continue;
    await addEntries(tx, "work", [{ ...common, hundredths_before, hundredths_after, id: occasion.newId() }]);
  }
}

const Entry = z.object({
  id: z.string(),
  activity_id: z.string(),
  student_id: z.string(),
  course_id: z.string(),
  hundredths_before: z.int().nullable(),
  hundredths_after: z.int().nullable(),
  changed_by: z.string().nullable(),
  changed_at: z.int(),
});
type Entry = z.output<typeof Entry>;

async function addEntries(
  tx: Database,
  source: ActivitiesTables["grade_history"]["source"],
  entries: readonly Entry[],
): Promise<void> {
  if (entries.length === 0) return;
  await tablesOf<ActivitiesTables>(tx)
    .insertInto("grade_history")
    .values(entries.map((entry) => ({ ...entry, source })))
    .execute();
}

/** Adds grades that a command has changed without changing any score, such as by a new due date. */
export async function recordRecalculation(
  { database, actor, now, newId, enqueue }: WatchedCommand,
  changes: readonly Omit<Entry, "id" | "changed_by" | "changed_at">[],
): Promise<void> {
  const changed_by = actor.kind === "person" ? actor.personId : (occasionOf(database)?.personId ?? null);
  const entries = changes.map((change) => ({ ...change, id: newId(), changed_by, changed_at: now }));
  if (entries.length <= entriesPerCommand) return addEntries(database, "calculation", entries);
  for (const some of batchesOf(entries, entriesPerJob))
    await enqueue(recordHistoryJob, { entries: [...some] });
}

/** A class has too many entries for one command. */
export const recordHistoryJob = jobFor<ActivitiesTables>()({
  name: "activities.recordHistory",
  title: "Add changed grades to their history",
  inputSchema: z.object({ entries: z.array(Entry) }),
  run: async () => ({}),
  finish: ({ tx, input }) => addEntries(tx, "calculation", input.entries),
});

/** A query for one student's entries in an activity. They tell whose work it is, so don't show them while names are hidden. */
export const selectHistory = (database: Database, activityId: string, studentId: string) =>
  tablesOf<ActivitiesTables>(database)
    .selectFrom("grade_history")
    .selectAll()
    .where("student_id", "=", studentId)
    .where("activity_id", "=", activityId);
