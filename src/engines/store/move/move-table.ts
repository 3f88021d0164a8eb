/** The row in which each of the two databases keeps the state of a move. */
import { sql } from "kysely";
import { type Database, type Store, tablesOf } from "../port.ts";
import { type Move, MoveRefused } from "./departure.ts";

export const moveTable = "school_move";
type Tables = { [moveTable]: Move & { only_row: number } };

/** Null if the school has never moved. Also works before the store has any tables. */
export async function readMove(store: Pick<Store, "read" | "engine">): Promise<Move | null> {
  const findTable =
    store.engine === "sqlite"
      ? sql`select 1 from sqlite_schema where name = ${moveTable}`
      : sql`select where to_regclass(${moveTable}) is not null`;
  const { value } = await store.read(async (database) =>
    (await findTable.execute(tablesOf(database))).rows.length === 0 ? undefined : findMove(database),
  );
  return value ?? null;
}

/** Whether `move` has closed the database for changes. */
export function hasClosed(move: Move | null | undefined): move is Move & { state: "leaving" | "moved" } {
  return move?.state === "leaving" || move?.state === "moved";
}

export async function saveMove(database: Database, move: Move): Promise<void> {
  await tablesOf<Tables>(database)
    .insertInto(moveTable)
    .values({ ...move, only_row: 1 })
    .onConflict((conflict) => conflict.column("only_row").doUpdateSet(move))
    .execute();
}

/** See `Departure.reopen`. */
export async function forgetDeparture(database: Database, moveId: string | null): Promise<void> {
  const move = await findMove(database);
  if (!hasClosed(move)) return;
  if (move.id !== moveId) throw new MoveRefused(`This school is moving to ${move.place}.`);
  await tablesOf<Tables>(database).deleteFrom(moveTable).execute();
}

/** Makes this database wait for that move, in place of an earlier one. Refuses once a school has run in it. */
export async function beginArrival(database: Database, arrival: Omit<Move, "state">): Promise<void> {
  const earlier = await findMove(database);
  if (earlier !== undefined) await demandArriving(database, earlier.id);
  await saveMove(database, { ...arrival, state: "arriving" });
}

/**
 * The new database for one move. Its writes fail once the move was canceled, or another run has taken over. So a run
 * that was thought to be dead can't overwrite a school that has opened in the meantime.
 */
export function whileArriving(store: Store, moveId: string): Pick<Store, "engine" | "read" | "write"> {
  return {
    engine: store.engine,
    read: (work, options) => store.read(work, options),
    write: (work) =>
      store.write(async (tx) => {
        await demandArriving(tx.database, moveId);
        return work(tx);
      }),
  };
}

/** Refuses unless this database is still waiting for that move. */
export async function demandArriving(database: Database, moveId: string): Promise<void> {
  const move = await findMove(database);
  if (move?.id !== moveId) throw new MoveRefused("The new database belongs to another move.");
  if (move.state !== "arriving")
    throw new MoveRefused(
      "The new database is already open, and may have new work. To go back, move it again.",
    );
}

function findMove(database: Database): Promise<Move | undefined> {
  return tablesOf<Tables>(database).selectFrom(moveTable).select(["id", "state", "place"]).executeTakeFirst();
}
