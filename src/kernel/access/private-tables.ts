/**
 * Keeps tables that aren't `inView` from people who view the school as someone else, and private ones from locked sessions.
 * A read that doesn't think of those is refused, instead of showing a ballot or a conversation.
 * Where only some rows or columns are closed to a view or an export, its queries don't find them.
 */
import { handleOver } from "#engines/store/handle.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "../declare/actor.ts";
import type { Operation } from "../declare/operation.ts";
import { type Denial, isPerson, refusalOfDecision } from "../declare/policy.ts";
import type { Slice } from "../declare/slice.ts";
import { onSameSnapshot } from "../reads/same-snapshot.ts";
import { exportConditions, type RowReader, readablePart, withinParts } from "./readable-rows.ts";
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
  const reader = {
    isSomeoneElse: isToldToOthers(actor),
    // An admin's view of the whole school may be as an instructor.
    isAsStudent: actor.kind === "person" && typeof actor.view?.courseId === "string",
  };
  const denial = isLocked(actor) ? privateDataLocked : personalPage;
  return guard(database, { ...limitsFor(reader, slices), denial });
}

/** The handle for the export of a person's data, which `actor` downloads. */
export function databaseForExport(
  actor: Actor,
  personId: string,
  database: Database,
  slices: readonly Slice[],
): Database {
  const { parts } = limitsFor(
    { isSomeoneElse: !isPerson(actor, personId), isAsStudent: true, isExport: true },
    slices,
  );
  return guard(database, { refused: new Set(), parts, denial: personalPage });
}

/** Caches each reader's limits, because every read in a view needs them. The tables only change when a rolling update ends. */
const knownLimits = new Map<
  string,
  Omit<Limits, "denial"> & { readonly tables: readonly Slice["tables"][] }
>();

function limitsFor(reader: RowReader, slices: readonly Slice[]): Omit<Limits, "denial"> {
  const [key, tables] = [JSON.stringify(reader), slices.map((slice) => slice.tables)];
  const known = knownLimits.get(key);
  if (known?.tables.length === tables.length && tables.every((each, at) => each === known.tables[at]))
    return known;
  const refused = new Set(slices.flatMap(reader.isSomeoneElse ? tablesOutOfView : privateTablesOf));
  const limits = { refused, parts: partsFor(reader, slices), tables };
  knownLimits.set(key, limits);
  return limits;
}

function partsFor(reader: RowReader, slices: readonly Slice[]): Map<string, string> {
  const rules = reader.isExport && reader.isSomeoneElse ? exportConditions.of(slices) : [];
  return new Map(
    slices
      .flatMap(({ tables }) => Object.entries(tables))
      .flatMap(([name, table]) => {
        const part = readablePart(
          name,
          table,
          reader,
          rules.flatMap((rule) => rule(table)),
        );
        return part === null ? [] : [[name, part]];
      }),
  );
}

interface Limits {
  readonly refused: ReadonlySet<string>;
  readonly parts: ReadonlyMap<string, string>;
  readonly denial: Denial;
}

function guard(database: Database, { refused, parts, denial }: Limits): Database {
  const db = tablesOf(database);
  const guarded = handleOver(
    db.getExecutor(),
    () => db.introspection,
    async (query) => {
      // Search the SQL text, because it names every table, including those in subqueries and raw SQL.
      const words = query.sql.split(/\W+/);
      const sql = words.some((word) => parts.has(word)) ? withinParts(query.sql, parts) : query.sql;
      if (sql === null || words.some((word) => refused.has(word))) throw refusalOfDecision(denial);
      return db.getExecutor().executeQuery({ ...query, sql });
    },
  );
  unguarded.set(guarded, evenInView(database));
  return onSameSnapshot(database, guarded);
}

/** Opens these tables in a view or a locked session. Only for what reveals no row, such as the totals of a poll. */
export function evenInView<Db extends Database>(database: Db): Db {
  return (unguarded.get(database) ?? database) as Db;
}
