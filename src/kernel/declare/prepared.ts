/**
 * Queries that are built once and run many times. Building a query with Kysely costs several times as much as running
 * it, so frequent queries are compiled on first use.
 */

import type { Compilable, CompiledQuery, Kysely } from "kysely";
import { type Database, runCompiled, tablesOf } from "#engines/store/port.ts";

/** The place of a parameter in a compiled query. */
class Slot {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

type Shape = Readonly<Record<string, unknown>>;

/**
 * Declares a query over `Tables` with named parameters:
 *
 *     const courseById = prepared<CoursesTables>()((db, p: Parameter<{ id: string }>) =>
 *       db.selectFrom("courses").selectAll().where("id", "=", p("id")));
 *     const rows = await courseById(database, { id });
 *
 * Use a parameter wherever Kysely takes a value. It can't change the form of the query, so a list for `in` isn't
 * possible.
 */
export function prepared<Tables>() {
  return <Parameters extends Shape, Row>(
    build: (db: Kysely<Tables>, parameter: Parameter<Parameters>) => Compilable<Row>,
  ): ((database: Database, values: Parameters) => Promise<Row[]>) => {
    // Each engine has its own SQL. A process uses at most two.
    const compiledBy = new Map<unknown, CompiledQuery<Row>>();
    return async (database, values) => {
      const db = tablesOf<Tables>(database);
      const engine = db.getExecutor().adapter.constructor;
      let compiled = compiledBy.get(engine);
      if (compiled === undefined) {
        compiled = build(db.withoutPlugins(), (name) => new Slot(name) as never).compile();
        compiledBy.set(engine, compiled);
      }
      const fill = (each: unknown) => (each instanceof Slot ? values[each.name] : each);
      const query = { ...compiled, parameters: compiled.parameters.map(fill) };
      return (await (database[runCompiled]?.<Row>(query) ?? db.executeQuery<Row>(query))).rows;
    };
  };
}

/** Like `prepared`, for a statement that writes a whole row. `build` gets a row of parameters. */
export function preparedForRow<Tables, Row extends object>() {
  return <Result>(
    build: (db: Kysely<Tables>, row: Row) => Compilable<Result>,
  ): ((database: Database, row: Required<Row>) => Promise<Result[]>) => {
    let run: ((database: Database, values: Shape) => Promise<Result[]>) | undefined;
    return (database, row) => {
      if (run === undefined) {
        // All rows have the same columns as the first one.
        const slots = Object.fromEntries(Object.keys(row).map((column) => [column, new Slot(column)]));
        run = prepared<Tables>()((db) => build(db, slots as Row));
      }
      return run(database, row);
    };
  };
}

/** Creates the placeholder for a parameter, with the type of its value. */
export type Parameter<Parameters extends Shape> = <Name extends keyof Parameters & string>(
  name: Name,
) => Parameters[Name];
