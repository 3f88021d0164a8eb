/**
 * Keeps tables that aren't `inView` from people who view the school as someone else, and private ones from locked sessions.
 * A read that doesn't think of those is refused, instead of showing a ballot or a conversation.
 */
import { handleOver } from "#engines/store/handle.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "../declare/actor.ts";
import type { Operation } from "../declare/operation.ts";
import { refusalOfDecision } from "../declare/policy.ts";
import type { Slice } from "../declare/slice.ts";
import { onSameSnapshot } from "../reads/same-snapshot.ts";
import { isLocked, isToldToOthers, personalPage, privateDataLocked, seesPrivateRows } from "./view.ts";

const unguarded = new WeakMap<Database, Database>();

/** The names of a slice's private tables. */
export function privateTablesOf({ tables }: Slice): string[] {
  return Object.keys(tables).filter((name) => tables[name]?.person?.isPrivate);
}

function tablesOutOfView({ tables }: Slice): string[] {
  return Object.keys(tables).filter((name) => tables[name]?.person && !tables[name].person.inView);
}

/** The handle for everything that is read for `actor`. It wraps the read cache's, so kept rows are refused too. */
export function databaseFor(
  actor: Actor,
  database: Database,
  slices: readonly Slice[],
  operation?: Pick<Operation, "whileLocked">,
): Database {
  if (operation?.whileLocked === "open" ? !isToldToOthers(actor) : seesPrivateRows(actor)) return database;
  const refused = new Set(slices.flatMap(isToldToOthers(actor) ? tablesOutOfView : privateTablesOf));
  const db = tablesOf(database);
  const guarded = handleOver(
    db.getExecutor(),
    () => db.introspection,
    async (query) => {
      // The text has every table, also those of subqueries and raw SQL.
      if (query.sql.split(/\W+/).some((word) => refused.has(word)))
        throw refusalOfDecision(isLocked(actor) ? privateDataLocked : personalPage);
      return db.getExecutor().executeQuery(query);
    },
  );
  unguarded.set(guarded, database);
  return onSameSnapshot(database, guarded);
}

/** Opens these tables in a view or a locked session. Only for what reveals no row, such as the totals of a poll. */
export function evenInView<Db extends Database>(database: Db): Db {
  return (unguarded.get(database) ?? database) as Db;
}
