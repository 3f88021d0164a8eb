/** What can go wrong with nodes on PostgreSQL. For the database itself, see `npm run prove -- postgres-failover`. */
import { type Fault, type FaultDependencies, killAndRestart, pause } from "../faults.ts";
import type { RealNode } from "../real-node.ts";
import type { Question } from "./node.ts";

/** From just long enough for a takeover to longer than PostgreSQL waits for a silent transaction. */
const stallMs = [2_000, 12_000] as const;

function fault(name: string, weight: number, run: Fault["run"]): Fault {
  return { name, weight, run, leavesMajority: true, isPossible: () => true };
}

export const postgresFaults: readonly Fault[] = [
  fault("stall the room's owner inside its commit", 5, async (dependencies) =>
    stall(dependencies, await owner(dependencies), "room"),
  ),
  fault("stall a node inside any commit", 3, (dependencies) =>
    stall(dependencies, anyNode(dependencies), "any"),
  ),
  fault("pause the room's owner", 2, async (dependencies) =>
    pause(dependencies, [await owner(dependencies)]),
  ),
  fault("kill -9 the room's owner", 2, async (dependencies) =>
    killAndRestart(dependencies, [await owner(dependencies)]),
  ),
  fault("kill -9 any node", 1, (dependencies) => killAndRestart(dependencies, [anyNode(dependencies)])),
];

function anyNode({ cluster, chance }: FaultDependencies): RealNode {
  return chance.pick(cluster.nodes);
}

/** Any node, if the room is between two owners. */
async function owner(dependencies: FaultDependencies): Promise<RealNode> {
  for (const node of dependencies.cluster.nodes) {
    const figures = (await node.ask({ kind: "rooms" } satisfies Question)) as { rooms_owned: number };
    if (figures.rooms_owned > 0) return node;
  }
  return anyNode(dependencies);
}

async function stall(
  { chance, note }: FaultDependencies,
  node: RealNode,
  inside: "room" | "any",
): Promise<void> {
  const ms = chance.between(...stallMs);
  note(`stall ${node.name} inside a commit (${inside}) for ${ms} ms`);
  await node.ask({ kind: "stall", inside, ms } satisfies Question);
}
