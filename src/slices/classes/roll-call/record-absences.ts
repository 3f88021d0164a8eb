/** Absences are stored when a class ends, so that changing sections or enrolling later doesn't rewrite the past. */

import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import type { Step } from "#kernel/declare/step.ts";
import { classesByIds } from "../class/classes.ts";
import { marksMax } from "../schema.ts";
import { type ClassesTables, job } from "../tables.ts";
import { hasRollCall, loadRoll, saveMarks } from "./records.ts";

export const recordAbsencesJob = job({
  name: "classes.recordAbsences",
  title: "Record who missed a class",
  inputSchema: z.object({ classId: z.string() }),
  async run({ input, write }) {
    let hasMore = true;
    while (hasMore) hasMore = await write((step) => recordSome(step, input.classId));
    return {};
  },
});

async function recordSome({ tx }: Step<ClassesTables>, classId: string): Promise<boolean> {
  const [row] = await classesByIds(tx, [classId]);
  if (row === undefined) return false;
  const { statuses, attendedCount } = await loadRoll(tx, row);
  // The host was only trying it out.
  if (attendedCount === 0) return false;
  const unmarked = [...statuses].filter(([, status]) => status === null);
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
  { tx, enqueue }: Step<ClassesTables>,
  classId: string,
  studentIds: readonly string[],
): Promise<void> {
  if (!(await hasRollCall(tx))) return;
  for (const batch of batchesOf(studentIds, marksMax))
    await enqueue(dropAbsencesJob, { classId, personIds: [...batch] });
}

export const dropAbsencesJob = job({
  name: "classes.dropAbsences",
  title: "Remove absences from a class",
  inputSchema: z.object({ classId: z.string(), personIds: z.array(z.string()) }),
  async run({ input: { classId, personIds }, write }) {
    await write(({ tx }) =>
      tx
        .deleteFrom("attendance_marks")
        .where("class_id", "=", classId)
        .where("person_id", "in", personIds)
        .where("status", "=", "absent")
        .execute(),
    );
    return {};
  },
});
