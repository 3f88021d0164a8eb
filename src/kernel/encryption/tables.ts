/** Which master key encrypts new data, and how far older data has been converted. No key is stored here. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { integer, text } from "../declare/column.ts";
import { prepared } from "../declare/prepared.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";

export const encryptionTables = declareTables({
  /** The master keys that an admin has activated. The latest is the current one. Without a row, it's the first key. */
  master_keys: table({
    columns: { id: text, activated_at: integer },
    key: ["id"],
    personal: [],
  }),

  /** One row for each table with encrypted texts, and one for shared files, once there was something to convert. */
  encryption_progress: table({
    columns: {
      name: text,
      /** The activation that this pass is for. 0 for the first key. */
      activated_at: integer,
      /** Everything up to this id or hash is under that key. */
      done_up_to: text,
      /** When the pass last changed something, or 0. */
      changed_at: integer,
    },
    key: ["name"],
    personal: [],
  }),
});

export type EncryptionTables = RowsOf<typeof encryptionTables>;

export type Activation = EncryptionTables["master_keys"];

const latestFirst = prepared<EncryptionTables>()((db) =>
  db.selectFrom("master_keys").selectAll().orderBy("activated_at", "desc"),
);

/** Latest first. */
export async function activations(database: Database): Promise<Activation[]> {
  return latestFirst(database, {});
}

/** Makes this key the current one, even if the clock was set back. */
export async function activateKey(database: Database, id: string, now: number): Promise<void> {
  const [latest] = await latestFirst(database, {});
  if (latest?.id === id) return;
  const row = { id, activated_at: Math.max(now, (latest?.activated_at ?? 0) + 1) };
  await tablesOf<EncryptionTables>(database)
    .insertInto("master_keys")
    .values(row)
    .onConflict((conflict) => conflict.column("id").doUpdateSet({ activated_at: row.activated_at }))
    .execute();
}
