/** The kernel's own tables. Each is declared next to the code that uses it. */

import { moveTable } from "#engines/store/move/move-table.ts";
import { keyringTables } from "./access/keyring.ts";
import { openingTables } from "./access/restored-copy.ts";
import { resultHoldTables } from "./access/result-hold.ts";
import { auditTables } from "./audit/audit.ts";
import { idempotencyTables } from "./audit/idempotency-records.ts";
import { integer, text } from "./declare/column.ts";
import type { Slice } from "./declare/slice.ts";
import { type DeclaredTables, table } from "./declare/table.ts";
import { encryptionTables } from "./encryption/tables.ts";
import { eventLogTables } from "./events/event-log-tables.ts";
import { blobTables } from "./files/blob-holds.ts";
import { sharedStorageTables } from "./files/shared/tables.ts";
import { migrations } from "./migrations.ts";
import { roomTables } from "./rooms/leases.ts";
import { conversionTables } from "./schema/conversions.ts";

/** The tables that the kernel creates. Idempotency records can contain names. They are kept for days and erased by actor. */
export const kernelTables: DeclaredTables = {
  ...idempotencyTables,
  ...auditTables,
  ...eventLogTables,
  ...blobTables,
  ...sharedStorageTables,
  ...keyringTables,
  ...encryptionTables,
  ...openingTables,
  ...roomTables,
  ...resultHoldTables,
  ...conversionTables,
  /** The store keeps its `Move` here. It sits below the kernel, so it can't declare a table itself. */
  [moveTable]: table({
    columns: { only_row: integer, id: text, state: text, place: text },
    key: ["only_row"],
    personal: [],
  }),
};

/**
 * The schema of a kernel with these slices, in the order of its migrations: by their numbers, then by slice. So one that
 * moves rows can rely on every slice's lower numbers.
 */
export function migrationsOf(slices: readonly Pick<Slice, "migrations">[]): Slice["migrations"] {
  const numberOf = ({ name }: { readonly name: string }) =>
    Number.parseInt(name.slice(name.indexOf("/") + 1), 10);
  const ofSlices = slices.flatMap((slice) => slice.migrations);
  return [...migrations, ...ofSlices.sort((one, other) => numberOf(one) - numberOf(other))];
}

/** The tables that are distributed on Citus, each with the column that decides a row's shard. */
export function distributionOf(slices: readonly Pick<Slice, "tables">[]): Map<string, string> {
  const tables = [kernelTables, ...slices.map((slice) => slice.tables)].flatMap((each) =>
    Object.entries(each),
  );
  return new Map(
    tables.flatMap(([table, { distributedBy }]) =>
      distributedBy === undefined ? [] : [[table, distributedBy]],
    ),
  );
}
