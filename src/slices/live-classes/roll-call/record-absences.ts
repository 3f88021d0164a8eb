/** Absences are stored when a class ends, so that changing sections or enrolling later doesn't rewrite the past. */

import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import type { Step } from "#kernel/declare/step.ts";
import { sectionIdsByPerson } from "#slices/courses/api.ts";
import { classesByIds } from "../class/classes.ts";
import { marksMax } from "../schema.ts";
import { job, type LiveClassesTables } from "../tables.ts";
import { dropMarks, saveMarks } from "./marks.ts";
import { hasAttended, loadRecords, loadRoll } from "./records.ts";

const droppedAtOnce = 100;

const Ending = z.object({
  classId: z.string(),

  /** No one ended it, so we don't know which sections' attendance was taken. */
  isForgotten: z.boolean().exactOptional(),
});
export type Ending = z.output<typeof Ending>;

export const recordAbsencesJob = job({
  name: "live-classes.recordAbsences",
  title: "Record who missed a class",
  inputSchema: Ending,
  async run({ input, write }) {
    let hasMore = true;
    while (hasMore) hasMore = await write((step) => recordSome(step, input));
    return {};
  },
});

async function recordSome(
  { tx }: Step<LiveClassesTables>,
  { classId, isForgotten }: Ending,
): Promise<boolean> {
  const [row] = await classesByIds(tx, [classId]);
  if (row === undefined) return false;
  const { statuses, attendedCount } = await loadRoll(tx, row);
  // If no student attended, the host was only trying the class out, so no one counts as absent.
  if (attendedCount === 0) return false;
  const sections = isForgotten ? await sectionIdsByPerson(tx, [row.course_id]) : undefined;
  const sectionsOf = (personId: string) => sections?.get(personId) ?? [];
  const met = new Set(
    [...statuses].flatMap(([id, status]) => (status && hasAttended({ status }) ? sectionsOf(id) : [])),
  );
  const unmarked = [...statuses].filter(
    ([id, status]) => status === null && sectionsOf(id).every((section) => met.has(section)),
  );
  await saveMarks(
    tx,
    unmarked
      .slice(0, marksMax)
      .map(([person_id]) => ({ class_id: classId, person_id, status: "absent", marked_by: null })),
  );
  return unmarked.length > marksMax;
}

/** Removes the absences of students that a class is no longer for. */
export async function dropAbsences(
  { tx, enqueue }: Step<LiveClassesTables>,
  classId: string,
  studentIds: readonly string[],
): Promise<void> {
  const absentIds = (await loadRecords(tx, [classId], studentIds)).flatMap(({ status, person_id }) =>
    status === "absent" ? person_id : [],
  );
  // The command removes the first ones itself, so that the guard for teaching assistants sees what it does.
  await dropMarks(tx, classId, absentIds.splice(0, droppedAtOnce));
  for (const batch of batchesOf(absentIds, marksMax))
    await enqueue(dropAbsencesJob, { classId, personIds: [...batch] });
}

export const dropAbsencesJob = job({
  name: "live-classes.dropAbsences",
  title: "Remove absences from a class",
  inputSchema: z.object({ classId: z.string(), personIds: z.array(z.string()) }),
  async run({ input: { classId, personIds }, write }) {
    await write(({ tx }) => dropMarks(tx, classId, personIds, "absent"));
    return {};
  },
});
