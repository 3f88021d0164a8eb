/**
 * Who owns each room, and which messages it has saved. A lease is only written when the owner changes: owners show that
 * they are alive over the bus. Safety never depends on that, because every commit locks the lease and checks its token.
 */

import { dayMs, minuteMs } from "#base/time-units.ts";
import { type Database, isSnapshot, tablesOf } from "#engines/store/port.ts";
import { integer, text } from "../declare/column.ts";
import { fenced } from "../declare/fence.ts";
import { type Parameter, prepared, preparedForRow } from "../declare/prepared.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";

export const roomTables = declareTables({
  room_leases: table({
    columns: {
      /** `<room's name>/<id>`. */
      room_id: text,
      /** A bus address. Null if the room is free. */
      owner: text.orNull,
      /** Grows with each claim, and is at least the time of the claim, so it also grows after the row was deleted. */
      fence: integer,
    },
    key: ["room_id"],
    personal: [],
  }),

  room_idempotency_records: table({
    columns: {
      room_id: text,
      fence: integer,
      seq: integer,
      /** Hashes of the ids of one batch's messages, separated by spaces. */
      hashes: text,
      saved_at: integer,
    },
    key: ["room_id", "fence", "seq"],
    indexes: { room_idempotency_records_by_time: ["saved_at"] },
    personal: [],
  }),
});

export type RoomTables = RowsOf<typeof roomTables>;

/** Clients send a message again for at most half of this time. */
export const idempotencyRetentionMs = 10 * minuteMs;
/** Leases of owners that died stay this long. An owner that is still alive just claims its room again. */
const leaseRetentionMs = 7 * dayMs;

export interface Lease {
  readonly roomId: string;
  readonly owner: string;
  readonly fence: number;
}

const tables = (database: Database) => tablesOf<RoomTables>(database);

const selectLease = (db: Database, p: Parameter<{ roomId: string }>) =>
  tables(db).selectFrom("room_leases").select(["owner", "fence"]).where("room_id", "=", p("roomId"));
const leaseById = prepared<RoomTables>()(selectLease);
const lockLease = prepared<RoomTables>()((db, p: Parameter<{ roomId: string }>) =>
  fenced(db, selectLease(db, p)),
);

const putLease = preparedForRow<RoomTables, RoomTables["room_leases"]>()((db, row) =>
  db
    .insertInto("room_leases")
    .values(row)
    .onConflict((conflict) => conflict.column("room_id").doUpdateSet({ owner: row.owner, fence: row.fence })),
);

/** Records the messages of a batch, in the transaction that saves them. */
export const addIdempotencyRecord = preparedForRow<RoomTables, RoomTables["room_idempotency_records"]>()(
  (db, row) => db.insertInto("room_idempotency_records").values(row),
);

/** The idempotency records of a room since a time, oldest first. */
export const idempotencyRecordsSince = prepared<RoomTables>()(
  (db, p: Parameter<{ roomId: string; since: number }>) =>
    db
      .selectFrom("room_idempotency_records")
      .select(["hashes", "saved_at"])
      .where("room_id", "=", p("roomId"))
      .where("saved_at", ">=", p("since"))
      .orderBy("fence")
      .orderBy("seq"),
);

/** Takes the lease, unless its owner must keep it. Then that owner is returned. */
export async function claimLease(
  database: Database,
  claim: Omit<Lease, "fence"> & { readonly now: number; mayTakeFrom(owner: string): boolean },
): Promise<{ readonly lease: Lease; readonly lastOwner: string | null } | { readonly keptBy: string }> {
  const { roomId, owner, now } = claim;
  const [last] = await leaseById(database, { roomId });
  const lastOwner = last?.owner ?? null;
  if (lastOwner !== null && lastOwner !== owner && !claim.mayTakeFrom(lastOwner))
    return { keptBy: lastOwner };
  const fence = Math.max(now, (last?.fence ?? 0) + 1);
  await putLease(database, { room_id: roomId, owner, fence });
  return { lease: { roomId, owner, fence }, lastOwner };
}

/** Whether no one has taken or revoked the lease. In a write transaction, that stays true until the commit. */
export async function isLeaseValid(database: Database, { roomId, owner, fence }: Lease): Promise<boolean> {
  const [current] = await (database[isSnapshot] ? leaseById : lockLease)(database, { roomId });
  return current?.owner === owner && current.fence === fence;
}

export async function releaseLease(database: Database, lease: Lease): Promise<void> {
  if (await isLeaseValid(database, lease))
    await putLease(database, { room_id: lease.roomId, owner: null, fence: lease.fence });
}

/** Makes the owner load the room again. It writes even without an owner, so that it conflicts with a claim. */
export async function revokeLease(database: Database, roomId: string): Promise<void> {
  const [last] = await leaseById(database, { roomId });
  await putLease(database, { room_id: roomId, owner: last?.owner ?? null, fence: (last?.fence ?? 0) + 1 });
}

/** Deletes up to `limit` old idempotency records and leases. Returns how many. */
export async function trimRooms(database: Database, now: number, limit: number): Promise<number> {
  const records = await tables(database)
    .deleteFrom("room_idempotency_records")
    .where(({ eb, refTuple, selectFrom }) =>
      eb(
        refTuple("room_id", "fence", "seq"),
        "in",
        selectFrom("room_idempotency_records as old")
          .select(["old.room_id", "old.fence", "old.seq"])
          .where("old.saved_at", "<", now - idempotencyRetentionMs)
          .limit(limit)
          .$asTuple("room_id", "fence", "seq"),
      ),
    )
    .executeTakeFirst();
  const deleted = Number(records.numDeletedRows);
  const leases = await tables(database)
    .deleteFrom("room_leases")
    .where("room_id", "in", (eb) =>
      eb
        .selectFrom("room_leases as old")
        .select("old.room_id")
        .where("old.fence", "<", now - leaseRetentionMs)
        .limit(limit - deleted),
    )
    .executeTakeFirst();
  return deleted + Number(leases.numDeletedRows);
}
