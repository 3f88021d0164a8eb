/** The queries that a read runs, from which live updates learn what it depends on. */
import type { OperationNode } from "kysely";
import type { Database } from "#engines/store/port.ts";

export interface TracedQuery {
  readonly node: OperationNode;
  /** Replaces a placeholder with its value. */
  readonly fill: (value: unknown) => unknown;
}

/** The queries so far, for each snapshot that is being traced. */
export const traces = new WeakMap<Database, TracedQuery[]>();

/** Reports a query that was compiled earlier, which a trace can't see for itself. */
export function noteQuery(database: Database, node: OperationNode, fill: TracedQuery["fill"]): void {
  traces.get(database)?.push({ node, fill });
}
