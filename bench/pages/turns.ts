/** Compares the visits of two checkouts in alternating pairs. */
import { present } from "#base/assert.ts";
import { median, milliseconds } from "../cluster/figures.ts";

/** Browsers keep compiled code from the third visit on. */
export const warmUps = 3;

/** What each visit measured. They take turns at going first. */
export async function inTurns<Result>(
  visits: readonly (() => Promise<Result>)[],
  rounds: number,
): Promise<Result[][]> {
  const sides = visits.map((visit) => ({ visit, results: [] as Result[] }));
  for (let round = 0; round < rounds; round++)
    for (const { visit, results } of round % 2 === 0 ? sides : sides.toReversed())
      results.push(await visit());
  return sides.map(({ results }) => results);
}

/** The medians, and the median ratio of the pairs. */
export function timeText([ours = [], theirs]: readonly number[][]): string {
  if (theirs === undefined) return milliseconds(median(ours));
  const ratio = median(ours.map((ms, round) => ms / present(theirs[round], "its pair")));
  return `${milliseconds(median(ours))} against ${milliseconds(median(theirs))}, median ratio ${ratio.toFixed(2)}`;
}
