/**
 * Which rows use which blobs, so that a blob in use is never deleted. When the last holder is gone, the blob is marked,
 * and deleted after a grace period. A command that uses it again in the meantime keeps it.
 */

import { dayMs } from "#base/time-units.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { integer, text } from "../declare/column.ts";
import { Refusal } from "../declare/errors.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";
import type { HeldBlobs } from "./held-blobs.ts";

/** How long an unused blob is kept: long enough to undo a removal, or to restore a backup. */
export const blobGraceMs = 7 * dayMs;

export const blobTables = declareTables({
  blobs: table({
    columns: {
      sha256: text,
      bytes: integer,
      /** When its last holder was removed. Null while it has one. */
      released_at: integer.orNull,
      /** When its deletion started. From then on it can't be used again. */
      collected_at: integer.orNull,
    },
    key: ["sha256"],
    indexes: { blobs_by_release: ["released_at"] },
    personal: [],
  }),

  blob_holders: table({
    columns: { sha256: text, holder: text },
    key: ["sha256", "holder"],
    personal: [],
  }),
});

export type BlobTables = RowsOf<typeof blobTables>;

/** The holds that a command can change, in its transaction. */
export function heldBlobs(database: Database, now: number): HeldBlobs {
  const db = tablesOf<BlobTables>(database);
  return {
    async hold({ sha256, bytes }, holder) {
      const known = await db
        .selectFrom("blobs")
        .select("collected_at")
        .where("sha256", "=", sha256)
        .executeTakeFirst();
      if (known !== undefined && known.collected_at !== null)
        throw new Refusal("upload_expired", "This file was just being deleted. Upload it again.");
      await db
        .insertInto("blobs")
        .values({ sha256, bytes, released_at: null, collected_at: null })
        .onConflict((conflict) => conflict.column("sha256").doUpdateSet({ released_at: null }))
        .execute();
      await db
        .insertInto("blob_holders")
        .values({ sha256, holder })
        .onConflict((conflict) => conflict.doNothing())
        .execute();
    },
    async release(sha256, holder) {
      await db.deleteFrom("blob_holders").where("sha256", "=", sha256).where("holder", "=", holder).execute();
      const other = await db
        .selectFrom("blob_holders")
        .select("holder")
        .where("sha256", "=", sha256)
        .executeTakeFirst();
      if (other === undefined)
        await db.updateTable("blobs").set({ released_at: now }).where("sha256", "=", sha256).execute();
    },
  };
}
