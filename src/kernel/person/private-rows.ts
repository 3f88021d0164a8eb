/**
 * Rows that only their owner may read, such as conversations with the tutor. They are erased when an admin could gain
 * control of them: in a merge, or when someone starts over in a locked session.
 */

import { batchesOf } from "#base/batches.ts";
import type { Database } from "#engines/store/port.ts";
import type { Slice } from "../declare/slice.ts";
import type { Step } from "../declare/step.ts";
import { deleteRows, type Read, rowsNaming } from "./person-rows.ts";
import { type Plan, plansOf } from "./plans.ts";

/** Few, because a row can have a file to release. */
export const privateRowsPerStep = 50;

/** Some of a person's rows in one table, by their primary keys. */
export interface PrivateRows {
  readonly personId: string;
  readonly table: string;
  readonly keys: string[][];
}

/** Yields the private rows that end with the account, as many at a time as one step can erase. */
export async function* findPrivateRows(
  read: Read,
  slices: readonly Slice[],
  personId: string,
): AsyncGenerator<PrivateRows> {
  for (const [table, { key, theirs = [] }] of privateTables(slices))
    for await (const found of rowsNaming(read, { table, key, columns: theirs, personIds: [personId] }))
      for (const batch of batchesOf(found, privateRowsPerStep)) {
        const keys = batch.map((each) => each.map(String));
        yield { personId, table, keys };
      }
}

/** Erases or disowns rows from `findPrivateRows`. Safe to repeat. */
export async function erasePrivateRows(
  step: Step<never>,
  slices: readonly Slice[],
  { personId, table, keys }: PrivateRows,
): Promise<void> {
  const plan = privateTables(slices).get(table);
  if (plan === undefined) return;
  const erasing = { ...step, count: () => {} } as never;
  for (const key of keys) while (await (plan.disown ?? plan.erase)?.(erasing, key, personId));
  if (plan.disown === undefined)
    await deleteRows(step.tx as Database, { table, plan, personIds: [personId] }, keys);
}

function privateTables(slices: readonly Slice[]): Map<string, Plan> {
  return new Map(
    slices.flatMap(plansOf).filter(([, plan]) => plan.isPrivate && (plan.whenMerged ?? "ended") === "ended"),
  );
}
