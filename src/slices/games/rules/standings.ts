/** Puts players and teams in order. */
import type { TeamStanding } from "./views.ts";

export const topCount = 10;

export interface Ranked<Entry> {
  readonly entry: Entry;
  /** From 1. Equal points share a place, and the next one is skipped. */
  readonly place: number;
  /** How many points this entry is behind the next better place. */
  readonly behind: number;
}

/** Best first. Entries with equal points keep their order. */
export function rank<Entry extends { readonly points: number }>(entries: Iterable<Entry>): Ranked<Entry>[] {
  const ranked: Ranked<Entry>[] = [];
  for (const entry of [...entries].sort((one, other) => other.points - one.points)) {
    const above = ranked.at(-1);
    const behind = (above?.entry.points ?? entry.points) - entry.points;
    ranked.push(
      above !== undefined && behind === 0 ? { ...above, entry } : { entry, place: ranked.length + 1, behind },
    );
  }
  return ranked;
}

/** Teams by the mean of their players' points, so that a small team can win. Empty teams are left out. */
export function rankTeams(
  players: Iterable<{ readonly team: number | null; readonly points: number }>,
): TeamStanding[] {
  const teams = [...Map.groupBy(players, ({ team }) => team)].flatMap(([team, members]) => {
    const sum = members.reduce((total, { points }) => total + points, 0);
    return team === null ? [] : { team, size: members.length, points: Math.round(sum / members.length) };
  });
  return rank(teams).map(({ entry, place }) => ({ ...entry, place }));
}
