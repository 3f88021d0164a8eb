/**
 * Who owns each room, and which messages it has saved. A lease is only written when the owner changes: owners show that
 * they are alive over the bus. Safety never depends on that, because every commit checks the fencing token.
 */
import { type Database, type Migration, tablesOf } from "#engines/store/port.ts";
import { hasMigration } from "../declare/has-migration.ts";

export interface RoomTables {
  room_leases: {
    /** `<room's name>/<id>`. */
    room_id: string;
    /** A bus address. Null if the room is free. */
    owner: string | null;
    /** Grows with each claim, and is at least the time of the claim, so it also grows after the row was deleted. */
    fence: number;
  };
  room_receipts: {
    room_id: string;
    fence: number;
    seq: number;
    /** Hashes of the ids of one batch's messages, separated by spaces. */
    hashes: string;
    saved_at: number;
  };
}

export const roomsMigration: Migration = {
  name: "kernel/0009-rooms",
  up: (schema) => [
    schema
      .createTable("room_leases")
      .addColumn("room_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("owner", "text")
      .addColumn("fence", "integer", (column) => column.notNull()),
    schema
      .createTable("room_receipts")
      .addColumn("room_id", "text", (column) => column.notNull())
      .addColumn("fence", "integer", (column) => column.notNull())
      .addColumn("seq", "integer", (column) => column.notNull())
      .addColumn("hashes", "text", (column) => column.notNull())
      .addColumn("saved_at", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("room_receipts_key", ["room_id", "fence", "seq"]),
    schema.createIndex("room_receipts_by_time").on("room_receipts").column("saved_at"),
  ],
};

/** Makes the owner's token invalid, so that it loads the room again. */
export async function revokeLease(database: Database, roomId: string): Promise<void> {
  if (!(await hasMigration(database, roomsMigration.name))) return;
  await tablesOf<RoomTables>(database)
    .updateTable("room_leases")
    .set((row) => ({ fence: row("fence", "+", 1) }))
    .where("room_id", "=", roomId)
    .execute();
}
