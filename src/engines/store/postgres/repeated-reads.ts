/**
 * A command's policy, guards and handler often ask for the same rows, and each time would take a round trip. The transaction has
 * one snapshot, and no triggers or foreign keys change our tables. So an answer holds until the command writes to a table that it names.
 */
import { type CompiledQuery, SelectQueryNode } from "kysely";
import type pg from "pg";
import { writtenTable } from "./changed-rows.ts";
import type { RunQuery } from "./dialect.ts";

/** The most answers that a transaction remembers. It's small because every write has to search them. */
const answersMax = 64;

/** The answers that one transaction has had. */
export class RepeatedReads {
  readonly #run: RunQuery;
  readonly #answers = new Map<string, { readonly sql: string; readonly result: Promise<pg.QueryResult> }>();

  constructor(run: RunQuery) {
    this.#run = run;
  }

  /** Runs a query, unless its answer is known. */
  readonly run: RunQuery = async (query) => {
    const { sql, parameters } = query;
    if (!SelectQueryNode.is(query.query) || query.query.with !== undefined) {
      this.forget(writtenTable(query.query));
      return this.#run(query);
    }
    if (!canRepeat(query)) return this.#run(query);
    const key = sql + JSON.stringify(parameters);
    const result = this.#answers.get(key)?.result ?? this.#run(query);
    if (this.#answers.size < answersMax) this.#answers.set(key, { sql, result });
    const answer = await result;
    // Return copies, because callers may change the rows that they get.
    return { ...answer, rows: answer.rows.map((row) => ({ ...row })) };
  };

  /** Forgets the answers that may have come from `table`, or all of them. */
  forget(table: string | null = null): void {
    for (const [key, { sql }] of this.#answers)
      if (table === null || sql.includes(table)) this.#answers.delete(key);
  }
}

/** Whether a query's answer can be reused. A query without a table doesn't qualify, because it may ask for the time. */
function canRepeat({ query, parameters }: CompiledQuery): boolean {
  const isPlain = (value: unknown) => typeof value === "string" || Number.isFinite(value);
  return "from" in query && parameters.every(isPlain);
}
