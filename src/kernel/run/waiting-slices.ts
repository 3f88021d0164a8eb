/**
 * During a rolling update, new code runs on the old schema. Until its tables exist, a new slice contributes nothing, holds
 * nothing of courses or people, and does no background work. So the code that goes through all slices needs no guard.
 */
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import { withAccess } from "#engines/store/with-access.ts";
import { stillGrowing } from "../contributions/point.ts";
import type { Slice } from "../declare/slice.ts";
import type { Subscriber } from "../declare/subscriber.ts";
import type { Table } from "../declare/table.ts";
import { hasMigration } from "../schema/has-migration.ts";

export interface WaitingSlices {
  /** What operations and background work get as `slices`. */
  readonly slices: readonly Slice[];
  /** Every read and write goes through this, so that a slice takes part from the first one that has its tables. */
  run<Result>(database: Database, work: () => Promise<Result>): Promise<Result>;
}

/** Follows the schema until all migrations of these slices have run. */
export function waitForTables(all: readonly Slice[]): WaitingSlices {
  const pending = new Set(all.flatMap(({ migrations }) => migrations.map(({ name }) => name)));
  const tables = new Set<string>();

  async function look(database: Database): Promise<void> {
    const applied: string[] = [];
    for (const name of [...pending]) if (await hasMigration(database, name)) applied.push(name);
    if (applied.length > 0 && !pending.isSubsetOf(new Set(applied)))
      for (const { name } of await existingTables(database)) tables.add(name);
    for (const name of applied) pending.delete(name);
    if (pending.size === 0) stillGrowing.delete(slices);
  }
  const hasTable = (name: string) => pending.size === 0 || tables.has(name);
  const slices = all.map((slice) => {
    const [first] = slice.migrations;
    return waiting(slice, all, () => first === undefined || !pending.has(first.name), hasTable);
  });
  if (pending.size > 0) stillGrowing.add(slices);
  return {
    slices,
    run: (database, work) => (pending.size === 0 ? work() : look(database).then(work)),
  };
}

/** The same store, with each read and write going through `run`. */
export function storeFollowedBy(store: Store, { run }: WaitingSlices): Store {
  return withAccess(store, {
    read: (work, options) => store.read((database) => run(database, () => work(database)), options),
    write: (work, options) => store.write((tx) => run(tx.database, () => work(tx)), options),
  });
}

/** Only asked on SQLite. PostgreSQL is migrated before new code runs. */
const existingTables = (database: Database) =>
  tablesOf<{ sqlite_schema: { name: string; type: string } }>(database)
    .selectFrom("sqlite_schema")
    .select("name")
    .where("type", "=", "table")
    .execute();

function waiting(
  slice: Slice,
  all: readonly Slice[],
  isReady: () => boolean,
  hasTable: (name: string) => boolean,
): Slice {
  const { contributes = [], things = [], subscribers = [], schedules = [], nodeSchedules = [] } = slice;
  let hasAllTables = false;
  return {
    ...slice,
    get contributes() {
      return isReady() ? contributes : [];
    },
    get things() {
      return isReady() ? things : [];
    },
    get course() {
      return isReady() ? slice.course : undefined;
    },
    get person() {
      return isReady() ? slice.person : undefined;
    },
    // An older slice can get a new table too.
    get tables() {
      hasAllTables ||= Object.keys(slice.tables).every(hasTable);
      if (hasAllTables) return slice.tables;
      return Object.fromEntries(
        Object.entries(slice.tables).map(([name, table]) => [
          name,
          hasTable(name) ? table : untouched(table),
        ]),
      );
    },
    subscribers: subscribers.map((each): Subscriber => {
      // The list of events is read only once, so it must include the events of slices that are still waiting for their tables.
      const events = typeof each.events === "function" ? each.events(all) : each.events;
      if (each.where !== "once") return { ...each, events };
      const take: typeof each.take = async (step) => (isReady() ? each.take(step) : undefined);
      return { ...each, events, take };
    }),
    schedules: schedules.map((each) => ({ ...each, run: async (run) => isReady() && each.run(run) })),
    nodeSchedules: nodeSchedules.map((each) => ({ ...each, run: async (run) => isReady() && each.run(run) })),
  };
}

/** A table that doesn't exist yet is still listed, for the code that reads the list once, when the node starts. */
function untouched({ person: _, ...table }: Table): Table {
  return { ...table, outlivesCourse: true };
}
