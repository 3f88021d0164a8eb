/**
 * Erases a person from all slices in small steps, table by table: first their own rows, then rows that name them
 * without an id, then their name in what stays. Starts with the last slice, because it refers to those before it.
 */

import { batchesOf } from "#base/batches.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type EraseStep, erasedPersonId, hasPrivateRows, type RowErasure } from "../declare/person-life.ts";
import type { Slice } from "../declare/slice.ts";
import type { Step, Steps } from "../declare/step.ts";
import { largeRowsAtOnce } from "../declare/step.ts";
import {
  deleteRows,
  isRow,
  type Key,
  type Read,
  rewriteAuthors,
  rowsNaming,
  rowsSaying,
  rowWith,
} from "./person-rows.ts";
import { type PersonWords, saysOneOf, wordsIn } from "./person-words.ts";
import { type Plan, plansOf } from "./plans.ts";

/** The result or the preview for a slice. */
export interface ErasedShare {
  readonly slice: string;
  /** Rows deleted or emptied. */
  readonly removed: number;
  /** Rows that stay without the person's name. */
  readonly kept: number;
  /** Files that this person's rows no longer use. */
  readonly files: number;
}

export interface ErasureDependencies {
  readonly slices: readonly Slice[];
  readonly steps: Pick<Steps<never>, "read" | "write">;
  /** The account, and accounts that were merged into it. */
  readonly personIds: readonly string[];
  readonly words: PersonWords;
  readonly signal: AbortSignal;
}

type AnyRow = Record<string, unknown>;

/** The number of rows that a step deletes or changes, to keep transactions small. */
const rowsPerStep = largeRowsAtOnce;

/** Names and addresses of the person in their own rows, in addition to their id. */
export async function wordsOf({
  slices,
  steps,
  personIds,
  signal,
}: Omit<ErasureDependencies, "words">): Promise<string[]> {
  const words = new Set<string>();
  for (const slice of slices)
    for (const [table, plan] of plansOf(slice)) {
      if ((plan.named ?? []).length === 0) continue;
      const theirs = { table, key: plan.key, columns: plan.theirs ?? [], personIds };
      for await (const keys of rowsNaming(steps.read as Read, theirs))
        for (const batch of batchesOf(keys, rowsPerStep)) {
          signal.throwIfAborted();
          const rows = await (steps.read as Read)((database) =>
            tablesOf<Record<string, AnyRow>>(database)
              .selectFrom(table)
              .select([...(plan.named ?? [])])
              .where((each) => each.or(batch.map((key) => isRow(plan.key, key))))
              .execute(),
          );
          for (const word of wordsIn(plan, rows)) words.add(word);
        }
    }
  return [...words];
}

/** Counts the rows that belong to the person or name them, by slice. Changes nothing. */
export async function countPerson(dependencies: ErasureDependencies): Promise<ErasedShare[]> {
  const shares: ErasedShare[] = [];
  for (const slice of dependencies.slices) {
    const share = { slice: slice.name, removed: 0, kept: 0, files: 0 };
    for (const [table, plan] of plansOf(slice)) {
      if (hasPrivateRows(plan)) continue;
      const theirs = await count(dependencies, table, plan.key, plan.theirs ?? []);
      const named = await count(dependencies, table, plan.key, [
        ...(plan.theirs ?? []),
        ...(plan.authored ?? []),
      ]);
      share.removed += theirs + (await countSaying(dependencies, table, plan));
      share.kept += named - theirs;
    }
    if (share.removed + share.kept > 0) shares.push(share);
  }
  return shares;
}

/** Erases the person from every slice. Calls `done` after each. Can be repeated at any time. */
export async function erasePerson(
  dependencies: ErasureDependencies,
  done: (share: ErasedShare) => Promise<void>,
): Promise<void> {
  for (const slice of [...dependencies.slices].reverse()) {
    const share = await eraseFrom(dependencies, slice);
    if (share.removed + share.kept + share.files > 0) await done(share);
  }
}

async function eraseFrom(dependencies: ErasureDependencies, slice: Slice): Promise<ErasedShare> {
  const { personIds } = dependencies;
  const reported = { slice: slice.name, removed: 0, kept: 0, files: 0 };
  for (const [table, plan] of plansOf(slice)) {
    // The report must not say how many private rows there were, so they are counted in a copy that is thrown away.
    const share = hasPrivateRows(plan) ? { ...reported } : reported;
    const theirs = { table, key: plan.key, columns: plan.theirs ?? [] };
    if (plan.erase !== undefined) await eraseOneByOne(dependencies, { ...theirs, erase: plan.erase }, share);
    share.removed += await inSteps(dependencies, theirs, (database, keys) =>
      deleteRows(database, { table, plan, personIds }, keys),
    );
    await eraseSaying(dependencies, table, plan, share);
    const authored = { ...theirs, columns: plan.authored ?? [] };
    share.kept += await inSteps(dependencies, authored, (database, keys) =>
      rewriteAuthors(database, { table, plan, personIds, to: erasedPersonId }, keys),
    );
  }
  return reported;
}

/** Rows that need more than deleting, each in its own steps. */
async function eraseOneByOne(
  dependencies: ErasureDependencies,
  {
    erase,
    ...where
  }: {
    readonly table: string;
    readonly key: Plan["key"];
    readonly columns: readonly string[];
    readonly erase: RowErasure;
  },
  share: { removed: number; files: number },
): Promise<void> {
  // One account at a time, because a row can be about several people.
  for (const personId of dependencies.personIds)
    for await (const keys of rowsNaming(dependencies.steps.read as Read, { ...where, personIds: [personId] }))
      for (const key of keys)
        await eraseRow(dependencies, share, (step) => erase(step as never, key.map(String), personId));
}

/** Rows that name the person without their id. */
async function eraseSaying(
  dependencies: ErasureDependencies,
  table: string,
  plan: Plan,
  share: { removed: number; files: number },
): Promise<void> {
  const saysWho = saysOneOf(plan, dependencies.words);
  for await (const keys of rowsSaying(dependencies.steps.read as Read, { table, plan }, saysWho))
    for (const key of keys)
      await eraseRow(dependencies, share, async (step) => {
        const database = step.tx as Database;
        // In the meantime, the row may have been matched to someone.
        const row = await rowWith(database, { table, plan }, key);
        if (row === undefined || !saysWho(row)) return false;
        if (plan.erase !== undefined)
          return plan.erase(step as never, key.map(String), dependencies.personIds[0] ?? "");
        await tablesOf<Record<string, AnyRow>>(database)
          .deleteFrom(table)
          .where(isRow(plan.key, key))
          .execute();
        step.count({ rows: 1 });
        return false;
      });
}

/** Erases a row in as many steps as needed. */
async function eraseRow(
  { steps, signal }: ErasureDependencies,
  share: { removed: number; files: number },
  erase: (step: EraseStep<never>) => Promise<boolean>,
): Promise<void> {
  for (let more = true; more;) {
    signal.throwIfAborted();
    const counted = { rows: 0, files: 0 };
    more = await steps.write((step) => {
      // A transaction can run twice. Only the last count is valid.
      Object.assign(counted, { rows: 0, files: 0 });
      return erase(counting(step, counted));
    });
    share.removed += counted.rows;
    share.files += counted.files;
  }
}

function counting(step: Step<never>, counted: { rows: number; files: number }): EraseStep<never> {
  return {
    ...step,
    count({ rows = 0, files = 0 }) {
      counted.rows += rows;
      counted.files += files;
    },
  };
}

async function inSteps(
  { steps, personIds, signal }: ErasureDependencies,
  where: { readonly table: string; readonly key: Plan["key"]; readonly columns: readonly string[] },
  change: (database: Database, keys: readonly Key[]) => Promise<number>,
): Promise<number> {
  let rows = 0;
  for await (const keys of rowsNaming(steps.read as Read, { ...where, personIds }))
    for (const batch of batchesOf(keys, rowsPerStep)) {
      signal.throwIfAborted();
      rows += await steps.write(({ tx }) => change(tx as Database, batch));
    }
  return rows;
}

async function count(
  { steps, personIds, signal }: ErasureDependencies,
  table: string,
  key: Plan["key"],
  columns: readonly string[],
): Promise<number> {
  let rows = 0;
  for await (const keys of rowsNaming(steps.read as Read, { table, key, columns, personIds })) {
    signal.throwIfAborted();
    rows += keys.length;
  }
  return rows;
}

async function countSaying(
  { steps, words, signal }: ErasureDependencies,
  table: string,
  plan: Plan,
): Promise<number> {
  let rows = 0;
  for await (const keys of rowsSaying(steps.read as Read, { table, plan }, saysOneOf(plan, words))) {
    signal.throwIfAborted();
    rows += keys.length;
  }
  return rows;
}
