/** Bugs that only show on PostgreSQL, where `npm run test:all` runs fewer tests than on SQLite. */
import type { Mutant } from "./mutants.ts";

const folder = "src/engines/store/postgres";
const open = { caughtBy: `${folder}/open.test.ts` };
const engines = { caughtBy: "src/engines/store/testing/engines.test.ts" };

export const postgresMutants: readonly Mutant[] = [
  {
    name: "commands-not-serializable",
    file: `${folder}/transactions.ts`,
    right: "begin isolation level serializable",
    wrong: "begin isolation level repeatable read",
    outcome: open,
  },
  {
    name: "positions-without-lock",
    file: `${folder}/event-sequencer.ts`,
    right: "select pg_advisory_xact_lock(",
    wrong: "select pg_advisory_xact_lock_shared(",
    outcome: open,
  },
  {
    name: "failed-attempt-kept",
    file: `${folder}/transactions.ts`,
    right: "if (fatal === null) await query(",
    wrong: "if (fatal !== null) await query(",
    outcome: engines,
  },
  {
    name: "text-sorted-by-locale",
    file: `${folder}/dialect.ts`,
    right: `'text collate "C"'`,
    wrong: `"text"`,
    outcome: engines,
  },
  {
    name: "replica-ignores-position",
    file: `${folder}/replicas.ts`,
    right: "position < atLeast ? null",
    wrong: "position < 0 ? null",
    outcome: { caughtBy: `${folder}/replicas.test.ts` },
  },
  {
    name: "deleted-rows-not-announced",
    file: `${folder}/changed-rows.ts`,
    right: "if (result.rowCount === 0) return result;",
    wrong: 'if (result.command === "DELETE") return result;',
    outcome: engines,
  },
];
