import type { DatabaseSync, SQLInputValue, StatementSync } from "node:sqlite";

export type Statements = ReturnType<typeof createStatements>;

/** Runs SQL, and prepares each statement only once. */
export function createStatements(database: DatabaseSync) {
  const statements = new Map<string, StatementSync>();

  function statement(sql: string): StatementSync {
    const known = statements.get(sql) ?? database.prepare(sql);
    statements.set(sql, known);
    return known;
  }

  return {
    run: (sql: string, ...values: SQLInputValue[]) => statement(sql).run(...values),
    all: (sql: string, ...values: SQLInputValue[]) => statement(sql).all(...values),
    clear: () => statements.clear(),
  };
}
