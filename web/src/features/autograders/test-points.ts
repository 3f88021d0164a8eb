import type { ReadOutput } from "../../client/contract.ts";

/** What all tests are worth. For an autograder, only a trial can tell. Null without one. */
export function testPointsOf({ program, trial }: ReadOutput<"autograders.getTests">): number | null {
  const each =
    program?.tests.map(({ points }) => points) ?? trial?.tests.map(({ pointsMax }) => pointsMax ?? 0) ?? [];
  const sum = Math.round(100 * each.reduce((all, points) => all + points, 0)) / 100;
  return Math.max(sum, trial?.score ?? 0) || null;
}
