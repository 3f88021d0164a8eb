/** Reads a node's database from outside. */
import { DatabaseSync, type StatementSync } from "node:sqlite";

export interface Rows {
  readonly values: ReadonlyMap<string, string>;
  /** Equal for equal rows. */
  readonly digest: string;
  /** The membership at this position, by which majorities are counted after a restart. Null for a new node. */
  readonly membership: string | null;
}

export class Peek {
  readonly #database: DatabaseSync;
  readonly #meta: StatementSync;
  readonly #membership: StatementSync;
  /** Null until the tables exist. */
  #statements: readonly [StatementSync, StatementSync] | null = null;

  constructor(file: string) {
    this.#database = new DatabaseSync(file, { readOnly: true });
    this.#meta = this.#database.prepare("SELECT applied FROM _meta");
    this.#membership = this.#database.prepare("SELECT configuration FROM _meta");
  }

  /** The position of the rows. */
  get position(): number {
    const { applied } = this.#meta.get() as { applied: number };
    return applied;
  }

  rows(): Rows {
    this.#statements ??= this.#prepare();
    if (this.#statements === null) return { values: new Map(), digest: "", membership: null };
    const [registers, records] = this.#statements;
    const { configuration } = this.#membership.get() as { configuration: string | null };
    const isKnown = configuration !== null && !configuration.includes('"members":[]');
    const held = registers.all() as unknown as [string, string][];
    return {
      values: new Map(held),
      digest: JSON.stringify([held, records.all()]),
      membership: isKnown ? configuration : null,
    };
  }

  close(): void {
    this.#database.close();
  }

  #prepare(): readonly [StatementSync, StatementSync] | null {
    const there = this.#database
      .prepare("SELECT 1 FROM sqlite_schema WHERE name = 'idempotency_records'")
      .get();
    if (there === undefined) return null;
    const listing = (sql: string) => {
      const statement = this.#database.prepare(sql);
      statement.setReturnArrays(true);
      return statement;
    };
    return [
      listing("SELECT key, value FROM registers ORDER BY key"),
      listing("SELECT client, sequence FROM idempotency_records ORDER BY client"),
    ];
  }
}
