/** Distributes people over groups. The same seed gives the same result. */
import { createHash } from "node:crypto";

export interface Room {
  readonly groupId: string;
  readonly memberCount: number;
}

export interface Placement {
  readonly personId: string;
  readonly groupId: string;
}

/**
 * Gives each person, in order, a place in the group with the fewest members and room left. If there are several, the
 * first one. Groups that start out equal never differ by more than one.
 */
export function distribute(people: readonly string[], rooms: readonly Room[], sizeMax: number): Placement[] {
  const members = rooms.map(({ groupId, memberCount }) => ({ groupId, memberCount }));
  const placements: Placement[] = [];
  for (const personId of people) {
    const emptiest = members.reduce<(typeof members)[number] | null>(
      (best, each) => (best === null || each.memberCount < best.memberCount ? each : best),
      null,
    );
    if (emptiest === null || emptiest.memberCount >= sizeMax) break;
    emptiest.memberCount++;
    placements.push({ personId, groupId: emptiest.groupId });
  }
  return placements;
}

/** A random order of people that the same seed repeats. */
export function shuffled(people: readonly string[], seed: number): string[] {
  return people
    .map((personId) => ({ personId, draw: createHash("sha256").update(`${seed}:${personId}`).digest("hex") }))
    .sort((a, b) => (a.draw < b.draw ? -1 : 1))
    .map(({ personId }) => personId);
}
