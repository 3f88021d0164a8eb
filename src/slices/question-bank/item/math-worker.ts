/** The thread that reads and compares mathematics. Call it through `math-pool.ts`. */
import { serveThread } from "#base/workers/thread.ts";
import { keyReadingsOf } from "./key-readings.ts";
import { matchResult } from "./match-result.ts";
import { problemsOf } from "./problems.ts";
import { score } from "./score.ts";
import { trialOf } from "./trial.ts";
import { itemWarnings } from "./warnings.ts";

const functions = {
  /** Loads and compiles what the first answer would otherwise wait for. */
  start(): void {
    for (const key of ["x+1", "1 m"]) matchResult({ key, text: "" }, `2${key}`);
  },
  score,
  matchResult,
  problemsOf,
  itemWarnings,
  keyReadingsOf,
  trialOf,
};
export type MathFunctions = typeof functions;

serveThread(functions);
