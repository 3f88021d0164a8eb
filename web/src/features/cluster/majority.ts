/** How many nodes the school needs, and how many can fail. */
import type { ClusterState } from "../../client/contract.ts";

export interface Majority {
  readonly voters: number;
  /** Voting nodes that can be reached, including the one that answered. */
  readonly up: number;
  /** The nodes that must reach each other. */
  readonly needed: number;
  /** How many nodes can fail if all others are running. */
  readonly spare: number;
}

export function majorityOf(
  nodes: readonly Pick<ClusterState["nodes"][number], "role" | "isReachable">[],
): Majority {
  const voters = nodes.filter(({ role }) => role === "voter");
  const needed = Math.floor(voters.length / 2) + 1;
  return {
    voters: voters.length,
    up: voters.filter(({ isReachable }) => isReachable).length,
    needed,
    spare: Math.max(0, voters.length - needed),
  };
}
