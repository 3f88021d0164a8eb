/**
 * Plants every known bug in turn and counts the seeds until a check fails. A simulator that finds no planted bug proves
 * nothing about the others.
 */
import { type LevelName, levelOf } from "./level.ts";
import type { Pool } from "./pool.ts";

/** Several searches per bug, each from a different seed. We report their median. */
const starts = [1, 100_001, 200_001, 300_001, 400_001];
/** If this many seeds in a row don't find a bug, it counts as not found. */
const seedsMax = { core: 20_000, store: 300 } as const;

/** Bugs that do no harm to the data. They only cost time, and only the check for their own rule sees them. */
const harmless = new Set(["drop-pre-vote"]);

interface Found {
  /** How many seeds ran, including the one that failed. Null if none did. */
  readonly seeds: number | null;
  readonly checker: string;
}

/** Prints a table of the searches, and returns whether each one found its bug. */
export async function plantAll(
  pool: Pool,
  level: LevelName,
  print: (line: string) => void,
): Promise<boolean> {
  const { faults } = await levelOf(level);
  // With the real store, nearly all checks look at the harm anyway.
  const hasOutcomes = level === "core";
  const header = [
    `| bug | seeds until a check fails (median of 5; least–most) | which check |${hasOutcomes ? " seeds, looking only at what comes of it | which check |" : ""}`,
    `|---|---|---|${hasOutcomes ? "---|---|" : ""}`,
  ];
  for (const line of header) print(line);
  let isComplete = true;
  for (const fault of faults) {
    const withRules = await searchAll(pool, level, fault, true);
    if (withRules.some(({ seeds }) => seeds === null)) isComplete = false;
    let line = `| ${fault} | ${describe(withRules)} |`;
    if (hasOutcomes) {
      const isHarmless = harmless.has(fault);
      const outcome = isHarmless ? null : describe(await searchAll(pool, level, fault, false));
      line += ` ${outcome ?? "harms nobody's data | –"} |`;
    }
    print(line);
  }
  return isComplete;
}

function searchAll(pool: Pool, level: LevelName, fault: string, checksRules: boolean): Promise<Found[]> {
  return Promise.all(starts.map((start) => search(pool, level, fault, checksRules, start)));
}

async function search(
  pool: Pool,
  level: LevelName,
  fault: string,
  checksRules: boolean,
  start: number,
): Promise<Found> {
  const batch = level === "core" ? 250 : 10;
  for (let tried = 0; tried < seedsMax[level]; tried += batch) {
    const { failures } = await pool.run({
      level,
      start: start + tried,
      count: batch,
      fault,
      checksRules,
      stopsAtFailure: true,
    });
    const [failure] = failures;
    if (failure !== undefined) return { seeds: failure.seed - start + 1, checker: failure.checker };
  }
  return { seeds: null, checker: "none" };
}

function describe(found: readonly Found[]): string {
  const counts = found.map(({ seeds }) => seeds ?? Number.POSITIVE_INFINITY).sort((a, b) => a - b);
  const [least = 0] = counts;
  const median = counts[counts.length >> 1] ?? 0;
  const most = counts.at(-1) ?? 0;
  const checkers = [...new Set(found.map(({ checker }) => checker))].filter((checker) => checker !== "none");
  const words = (count: number) => (count === Number.POSITIVE_INFINITY ? "not found" : String(count));
  return `${words(median)} (${words(least)}–${words(most)}) | ${checkers.join(", ") || "none"}`;
}
