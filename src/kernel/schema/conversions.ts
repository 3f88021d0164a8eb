/**
 * The part of a migration that SQL can't do. The migration adds a row to `conversions` for each item, such as a course. Code
 * converts these after the last migration, in small transactions, and every other read and write waits until it has finished.
 * So nothing else has to understand old data.
 */
import { z } from "zod";
import type { Clock } from "#base/clock.ts";
import { Unavailable } from "#engines/errors.ts";
import { type Database, type Migration, type Store, tablesOf } from "#engines/store/port.ts";
import { withAccess } from "#engines/store/with-access.ts";
import { json, text } from "../declare/column.ts";
import type { Log } from "../declare/log.ts";
import type { Slice } from "../declare/slice.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";
import { hasMigration } from "./has-migration.ts";

export const conversionTables = declareTables({
  conversions: table({
    columns: {
      name: text,
      item_id: text,
      /** What the migration has saved for it, often from columns that are gone now. */
      input: json(z.record(z.string(), z.unknown())),
      /** What its last step returned. Null before the first. */
      cursor: text.orNull,
    },
    key: ["name", "item_id"],
    personal: [],
  }),
});
export type ConversionTables = RowsOf<typeof conversionTables>;

/**
 * Converts a part of one item. Returns where to go on, or null if the item is done. It only changes how things are stored, so it
 * emits no events, and histories don't record it.
 */
export type Convert = (
  school: { readonly database: Database; readonly slices: readonly Slice[]; readonly now: number },
  item: ConversionTables["conversions"],
) => Promise<string | null>;

/** Each is only loaded by a school that needs it. */
export type Conversions = Readonly<Record<string, () => Promise<{ readonly convert: Convert }>>>;

export class ConversionFailed extends Error {}

interface ConversionDependencies {
  readonly store: Store;
  readonly slices: readonly Slice[];
  readonly migrations: readonly Pick<Migration, "name">[];
  readonly conversions?: Conversions;
  /** False in a process that can't write. */
  readonly mayConvert: boolean;
  readonly clock: Clock;
  readonly log: Log;
}

/** How soon a process that can't convert looks again whether another has finished. */
const lookEveryMs = 250;
const mustWait = new Error("Data is waiting for its conversion.");

/** The same store, whose reads and writes wait for the conversions. Whichever comes first starts them. */
export function storeAfterConversions(dependencies: ConversionDependencies): Store {
  const { store, migrations } = dependencies;
  let isFinished = false;
  let converting: Promise<void> | null = null;

  async function demandConverted(database: Database): Promise<void> {
    const isLast = await hasAll(database, migrations);
    if ((await nextItem(database)) !== undefined) throw mustWait;
    // Only a migration adds items.
    isFinished ||= isLast;
  }

  async function afterwards<Result>(attempt: () => Promise<Result>): Promise<Result> {
    for (;;) {
      try {
        if (converting === null) return await attempt();
      } catch (error) {
        if (error !== mustWait) throw error;
      }
      converting ??= convertAll(dependencies).finally(() => {
        converting = null;
      });
      await converting;
    }
  }

  return withAccess(store, {
    read: (work, options) =>
      isFinished
        ? store.read(work, options)
        : afterwards(() =>
            store.read((database) => demandConverted(database).then(() => work(database)), options),
          ),
    write: (work, options) =>
      isFinished
        ? store.write(work, options)
        : afterwards(() => store.write((tx) => demandConverted(tx.database).then(() => work(tx)), options)),
  });
}

async function convertAll(dependencies: ConversionDependencies): Promise<void> {
  const { store, migrations, mayConvert, clock, log } = dependencies;
  log("info", "converting data for this version, and everything else waits");
  for (;;) {
    const { value } = await store.read(async (database) => ({
      item: await nextItem(database),
      isMigrated: await hasAll(database, migrations),
    }));
    if (value.item === undefined) return log("info", "the data is converted");
    if (!mayConvert || !value.isMigrated || !(await convertPart(dependencies, value.item.name)))
      await new Promise<void>((resolve) => clock.after(lookEveryMs, resolve));
  }
}

/** False if this node can't write now, for example because another one leads. */
async function convertPart({ store, slices, conversions, clock }: ConversionDependencies, name: string) {
  try {
    const load = conversions?.[name];
    if (load === undefined) throw new Error("This version doesn't have it.");
    const { convert } = await load();
    await store.write(
      async ({ database }) => {
        const item = await nextItem(database);
        if (item?.name !== name) return;
        const cursor = await convert({ database, slices, now: clock.now() }, item);
        const db = tablesOf<ConversionTables>(database);
        await (cursor === null
          ? db.deleteFrom("conversions").where("name", "=", name).where("item_id", "=", item.item_id)
          : db
              .updateTable("conversions")
              .set({ cursor })
              .where("name", "=", name)
              .where("item_id", "=", item.item_id)
        ).execute();
      },
      { queue: "conversions" },
    );
    return true;
  } catch (cause) {
    if (cause instanceof Unavailable) return false;
    throw new ConversionFailed(
      `The conversion ${name} has failed. Nothing is lost: it goes on at the next start.`,
      { cause },
    );
  }
}

async function nextItem(database: Database) {
  if (!(await hasMigration(database, "kernel/0003-add-conversions"))) return undefined;
  return tablesOf<ConversionTables>(database)
    .selectFrom("conversions")
    .selectAll()
    .orderBy("name")
    .orderBy("item_id")
    .limit(1)
    .executeTakeFirst();
}

async function hasAll(
  database: Database,
  migrations: ConversionDependencies["migrations"],
): Promise<boolean> {
  for (const { name } of migrations) if (!(await hasMigration(database, name))) return false;
  return true;
}
