/** Bugs in the web app. Browser tests reuse their tabs, which must not hide a bug. */
import type { Mutant } from "./mutants.ts";

const live = { caughtBy: "web/test/live.test.ts" };

export const pageMutants: readonly Mutant[] = [
  {
    name: "change-overwrites-open-form",
    file: "web/src/client/live/editing.ts",
    right: "return editors > 0 &&",
    wrong: "return editors > 1 &&",
    outcome: live,
  },
  {
    name: "held-change-never-shown",
    file: "web/src/client/live/editing.ts",
    right: "if (--editors === 0) listener.ended();",
    wrong: "editors--;",
    outcome: live,
  },
  {
    name: "command-reloads-everything",
    file: "web/src/client/live/live-queries.ts",
    right: "return isSynced && watches.length > 0",
    wrong: "return !isSynced && watches.length > 0",
    outcome: live,
  },
  {
    name: "new-key-for-each-retry",
    file: "web/src/client/client.ts",
    right: "patiently(() => send(pathOf(name), init), signal)",
    wrong:
      'patiently(() => send(pathOf(name), post(input, crypto.randomUUID(), "application/json")), signal)',
    outcome: { caughtBy: "web/test/resilience.test.ts" },
  },
  {
    name: "bad-gateway-is-final",
    file: "web/src/client/client.ts",
    right: "this.status === 502 || ",
    wrong: "",
    outcome: { caughtBy: "web/test/away.test.ts" },
  },
];
