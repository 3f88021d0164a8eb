/** Whether a database holds the school, for commands that would otherwise vouch for an empty, partial or old copy. */
import type { Move } from "#engines/store/move/departure.ts";
import { hasClosed, readMove } from "#engines/store/move/move-table.ts";
import { tablesIn } from "#engines/store/move/tables.ts";
import type { Store } from "#engines/store/port.ts";
import { whyClosed } from "../move/node-side.ts";

export type DatabaseState =
  | { readonly kind: "school" }
  | { readonly kind: "empty" }
  /** No node starts on it. `problem` says why, and what to do. */
  | { readonly kind: Exclude<Move["state"], "arrived">; readonly problem: string };

/** Changes nothing, and works before the database has any tables. */
export async function databaseState(store: Pick<Store, "read" | "engine">): Promise<DatabaseState> {
  const move = await readMove(store);
  if (move?.state === "arriving") {
    const problem = `The school hasn't completely arrived from ${move.place}. If lyceum move or lyceum restore has stopped, run it again.`;
    return { kind: move.state, problem };
  }
  if (hasClosed(move)) return { kind: move.state, problem: whyClosed(move) };
  const { value: tables } = await store.read((database) => tablesIn(database, store.engine));
  return { kind: tables.length === 0 ? "empty" : "school" };
}
