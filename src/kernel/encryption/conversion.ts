/**
 * Brings older data under the current key, in the background: after a rotation, or if it was stored without a key. Each file or row
 * is converted in one step and names its own key, so a crash can only leave some for later.
 */
import { sql } from "kysely";
import { BlobError, type Blobs } from "#engines/blobs/port.ts";
import { KeyMissing } from "#engines/encryption/keys.ts";
import { keyIdOfText, prefixFor } from "#engines/encryption/texts.ts";
import { NoDiskSpace } from "#engines/errors.ts";
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import type { Log } from "../declare/log.ts";
import type { Slice } from "../declare/slice.ts";
import type { BlobTables } from "../files/blob-holds.ts";
import type { Schedule } from "../jobs/schedules.ts";
import { currentKey } from "./current-key.ts";
import { decryptCell, encryptCell, textKeysOf, textsIn } from "./encrypted-texts.ts";
import { activations, type EncryptionTables } from "./tables.ts";

const everyMs = 60_000;
/** The rest between two pages, so that people don't notice. */
const pauseMs = 50;
export const pageMax = 50;
const filesName = "files";

type TextTables = Record<string, { id: string } & Record<string, string | null>>;

export interface EncryptedTable {
  readonly table: string;
  readonly columns: readonly string[];
}

export function encryptedTablesOf(slices: readonly Pick<Slice, "tables">[]): EncryptedTable[] {
  return slices
    .flatMap((slice) => Object.entries(slice.tables))
    .flatMap(([table, { encrypted }]) => (encrypted === undefined ? [] : [{ table, columns: encrypted }]));
}

/** One schedule for each table. They run on the leader. */
export function textConversions(store: Store, slices: readonly Pick<Slice, "tables">[]): Schedule[] {
  return encryptedTablesOf(slices).map((each) =>
    conversion({
      store,
      name: each.table,
      isShared: true,
      convertPage: (after) => convertTexts(store, each, after),
    }),
  );
}

/** Converts this node's files, or the shared ones. */
export function fileConversion(dependencies: {
  readonly store: Store;
  readonly blobs: Blobs;
  readonly log: Log;
}): Schedule {
  const { store, blobs } = dependencies;
  async function convertPage(after: string): Promise<Page> {
    // If this node lacks the key, this throws, and the work waits instead of skipping every file.
    await store.read((database) => currentKey(database, textKeysOf(database)));
    const { value: rows } = await store.read((database) =>
      tablesOf<BlobTables>(database)
        .selectFrom("blobs")
        .select("sha256")
        .where("sha256", ">", after)
        .where("collected_at", "is", null)
        .orderBy("sha256")
        .limit(pageMax)
        .execute(),
    );
    let isChanged = false;
    for (const { sha256 } of rows) isChanged = (await convertFile(dependencies, sha256)) || isChanged;
    return { ids: rows.map(({ sha256 }) => sha256), isChanged };
  }
  return conversion({ store, name: filesName, isShared: blobs.shared !== undefined, convertPage });
}

/** Returns whether it changed the file. One that can't be converted must not hold up the others: scrubbing tries again. */
export async function convertFile(
  { blobs, log }: { readonly blobs: Blobs; readonly log: Log },
  sha256: string,
): Promise<boolean> {
  try {
    return await blobs.reencrypt(sha256);
  } catch (error) {
    if (!(error instanceof BlobError || error instanceof KeyMissing || error instanceof NoDiskSpace))
      throw error;
    log("warn", "a file couldn't be encrypted with the current key", { sha256, because: error.message });
    return false;
  }
}

/** On each node: has the store rewritten at the next start, because its free pages and its log still have the old texts. */
export function oldTextRemoval(store: Store): Schedule {
  return {
    name: "remove-old-texts",
    everyMs,
    async run() {
      const { value: convertedAt } = await store.read(textsConvertedAt);
      if (convertedAt !== null) store.leaveNoTraceOf(convertedAt);
      return false;
    },
  };
}

/** When a text was last replaced by one under the current key, in milliseconds UTC. Null if none ever was. */
export async function textsConvertedAt(database: Database): Promise<number | null> {
  const last = await tablesOf<EncryptionTables>(database)
    .selectFrom("encryption_progress")
    .select("changed_at")
    .where("name", "!=", filesName)
    .where("changed_at", ">", 0)
    .orderBy("changed_at", "desc")
    .executeTakeFirst();
  return last?.changed_at ?? null;
}

/** The number of rows with a text that isn't under this key. It reads the whole table. */
export async function countUnconverted(
  database: Database,
  { table, columns }: EncryptedTable,
  keyId: string,
): Promise<number> {
  const { count } = await tablesOf<TextTables>(database)
    .selectFrom(table)
    .select((eb) => eb.fn.countAll().as("count"))
    .where((row) =>
      row.or(
        columns.map((column) =>
          row(sql.ref(column), "!=", "").and(sql.ref(column), "not like", `${prefixFor(keyId)}%`),
        ),
      ),
    )
    .executeTakeFirstOrThrow();
  return Number(count);
}

interface Page {
  readonly ids: readonly string[];
  readonly isChanged: boolean;
}

/** Goes through everything once for each activation of a key, and then only looks at what comes after the last id. */
function conversion(options: {
  readonly store: Store;
  readonly name: string;
  /** Whether all nodes see the same data. Then the progress is stored, and any node can continue. */
  readonly isShared: boolean;
  readonly convertPage: (after: string) => Promise<Page>;
}): Schedule {
  const { store, name, isShared, convertPage } = options;
  let own = { activated_at: 0, done_up_to: "" };

  async function loadProgress(database: Database): Promise<typeof own> {
    const activated = await activations(database);
    const start = { activated_at: activated[0]?.activated_at ?? 0, done_up_to: "" };
    const stored = isShared
      ? await tablesOf<EncryptionTables>(database)
          .selectFrom("encryption_progress")
          .select(["activated_at", "done_up_to"])
          .where("name", "=", name)
          .execute()
      : [];
    return [own, ...stored]
      .filter((each) => each.activated_at === start.activated_at)
      .reduce((furthest, each) => (each.done_up_to > furthest.done_up_to ? each : furthest), start);
  }

  return {
    name: `encrypt-${name}`,
    everyMs,
    async run(now) {
      const { value: progress } = await store.read(loadProgress);
      const { ids, isChanged } = await convertPage(progress.done_up_to);
      const isFull = ids.length === pageMax;
      const next = { ...progress, done_up_to: ids.at(-1) ?? progress.done_up_to };
      const change = isChanged ? { ...next, changed_at: now } : next;
      if (isShared && (isChanged || isFull))
        await store.write(({ database }) =>
          tablesOf<EncryptionTables>(database)
            .insertInto("encryption_progress")
            .values({ name, changed_at: 0, ...change })
            .onConflict((conflict) => conflict.column("name").doUpdateSet(change))
            .execute(),
        );
      own = next;
      return isFull && (isChanged ? pauseMs : true);
    },
  };
}

async function convertTexts(store: Store, { table, columns }: EncryptedTable, after: string): Promise<Page> {
  async function findOld(database: Database) {
    const key = await currentKey(database, textKeysOf(database));
    if (key === null) return { ids: [], old: [] };
    const rows = await tablesOf<TextTables>(database)
      .selectFrom(table)
      .select(["id", ...columns])
      .where("id", ">", after)
      .orderBy("id")
      .limit(pageMax)
      .execute();
    const ids = rows.map(({ id }) => String(id));
    const old = rows.flatMap((row) =>
      textsIn(row, columns)
        .filter(([, stored]) => keyIdOfText(stored) !== key.id)
        .map(([column, stored]) => ({ cell: { table, column, id: String(row.id) }, stored, key })),
    );
    return { ids, old };
  }
  const { value: seen } = await store.read(findOld);
  if (seen.old.length === 0) return { ids: seen.ids, isChanged: false };
  const { value } = await store.write(async ({ database }) => {
    // Read the texts again inside the transaction, because someone may have edited one in the meantime.
    const { ids, old } = await findOld(database);
    for (const { cell, stored, key } of old) {
      const text = await decryptCell(database, cell, stored);
      if (text === null) continue;
      await tablesOf<TextTables>(database)
        .updateTable(table)
        .set({ [cell.column]: encryptCell(key, cell, text) })
        .where("id", "=", cell.id)
        .execute();
    }
    return { ids, isChanged: true };
  });
  return value;
}
