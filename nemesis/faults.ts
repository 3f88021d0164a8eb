/**
 * What can go wrong, one or two faults at a time. Each fault starts, lasts and is undone. The seed decides what it
 * hits. After every fault, all nodes of the cluster run again.
 */
import { assert } from "#base/assert.ts";
import type { Chance } from "./chance.ts";
import { fillDisk } from "./disks.ts";
import type { RealCluster } from "./real-cluster.ts";
import type { RealNode } from "./real-node.ts";

export interface FaultDependencies {
  readonly cluster: RealCluster;
  readonly chance: Chance;
  /** Waits as long as the next fault lasts. */
  readonly last: () => Promise<void>;
  /** Records what is done, with the time. */
  readonly note: (what: string) => void;
  readonly smallDisks: readonly string[];
}

export interface Fault {
  readonly name: string;
  /** How often it is chosen, compared with the others. */
  readonly weight: number;
  /** Whether a majority is always running and connected, so that clients can keep working. */
  readonly leavesMajority: boolean;
  readonly isPossible: (dependencies: FaultDependencies) => boolean;
  run(dependencies: FaultDependencies): Promise<void>;
}

const always = () => true;

export const faults: readonly Fault[] = [
  { name: "kill -9 the leader", weight: 4, leavesMajority: true, isPossible: always, run: killLeader },
  { name: "kill -9 followers", weight: 3, leavesMajority: true, isPossible: always, run: killFollowers },
  { name: "kill -9 all at once", weight: 1, leavesMajority: false, isPossible: always, run: killAll },
  { name: "pause the leader", weight: 3, leavesMajority: true, isPossible: always, run: pauseLeader },
  { name: "pause a follower", weight: 2, leavesMajority: true, isPossible: always, run: pauseFollower },
  { name: "pause most nodes", weight: 1, leavesMajority: false, isPossible: always, run: pauseMost },
  { name: "cut off the leader", weight: 3, leavesMajority: true, isPossible: always, run: isolateLeader },
  { name: "cut off a follower", weight: 2, leavesMajority: true, isPossible: always, run: isolateFollower },
  { name: "cut one way", weight: 3, leavesMajority: true, isPossible: always, run: cutOneWay },
  { name: "split in two", weight: 2, leavesMajority: true, isPossible: always, run: split },
  { name: "bridge", weight: 1, leavesMajority: true, isPossible: fiveNodes, run: bridge },
  { name: "delay all links", weight: 2, leavesMajority: true, isPossible: always, run: delayAll },
  { name: "slow links of one node", weight: 1, leavesMajority: true, isPossible: always, run: slowOne },
  { name: "break connections", weight: 2, leavesMajority: true, isPossible: always, run: breakConnections },
  { name: "hand leadership over", weight: 2, leavesMajority: true, isPossible: always, run: transfer },
  { name: "rolling restart", weight: 1, leavesMajority: true, isPossible: always, run: rollingRestart },
  { name: "full disk", weight: 2, leavesMajority: true, isPossible: hasSmallDisk, run: fullDisk },
  { name: "add a node, remove one", weight: 1, leavesMajority: true, isPossible: always, run: replaceOne },
];

function fiveNodes({ cluster }: FaultDependencies): boolean {
  return cluster.nodes.length >= 5;
}

function hasSmallDisk({ cluster, smallDisks }: FaultDependencies): boolean {
  return smallDisks.some((disk) => cluster.nodes.some(({ folder }) => folder.startsWith(disk)));
}

async function leaderOrAny({ cluster, chance }: FaultDependencies): Promise<RealNode> {
  return (await cluster.leader()) ?? chance.pick(cluster.nodes);
}

async function followers(dependencies: FaultDependencies): Promise<RealNode[]> {
  const leader = await leaderOrAny(dependencies);
  return dependencies.chance.shuffled(dependencies.cluster.nodes.filter((node) => node !== leader));
}

/** How many nodes may fail while a majority remains. */
function minority(nodes: readonly unknown[]): number {
  return Math.floor((nodes.length - 1) / 2);
}

async function killLeader(dependencies: FaultDependencies): Promise<void> {
  const leader = await leaderOrAny(dependencies);
  await killAndRestart(dependencies, [leader]);
}

async function killFollowers(dependencies: FaultDependencies): Promise<void> {
  const count = dependencies.chance.between(1, minority(dependencies.cluster.nodes));
  await killAndRestart(dependencies, (await followers(dependencies)).slice(0, count));
}

async function killAll(dependencies: FaultDependencies): Promise<void> {
  await killAndRestart(dependencies, dependencies.cluster.nodes);
}

export async function killAndRestart(
  { note, last }: FaultDependencies,
  nodes: readonly RealNode[],
): Promise<void> {
  note(`kill -9 ${namesOf(nodes)}`);
  await Promise.all(nodes.map((node) => node.kill()));
  await last();
  note(`start ${namesOf(nodes)}`);
  await Promise.all(nodes.map((node) => node.start()));
}

async function pauseLeader(dependencies: FaultDependencies): Promise<void> {
  await pause(dependencies, [await leaderOrAny(dependencies)]);
}

async function pauseFollower(dependencies: FaultDependencies): Promise<void> {
  await pause(dependencies, (await followers(dependencies)).slice(0, 1));
}

async function pauseMost(dependencies: FaultDependencies): Promise<void> {
  const nodes = dependencies.chance.shuffled(dependencies.cluster.nodes);
  await pause(dependencies, nodes.slice(0, minority(nodes) + 1));
}

export async function pause({ note, last }: FaultDependencies, nodes: readonly RealNode[]): Promise<void> {
  note(`pause ${namesOf(nodes)}`);
  for (const node of nodes) node.pause();
  await last();
  note(`wake ${namesOf(nodes)}`);
  for (const node of nodes) node.resume();
}

async function isolateLeader(dependencies: FaultDependencies): Promise<void> {
  const leader = await leaderOrAny(dependencies);
  await cutBetween(dependencies, [leader]);
}

async function isolateFollower(dependencies: FaultDependencies): Promise<void> {
  await cutBetween(dependencies, (await followers(dependencies)).slice(0, 1));
}

async function split(dependencies: FaultDependencies): Promise<void> {
  const nodes = dependencies.chance.shuffled(dependencies.cluster.nodes);
  await cutBetween(dependencies, nodes.slice(0, minority(nodes)));
}

/** Cuts all links between `some` and the others. */
async function cutBetween(
  { cluster, note, last }: FaultDependencies,
  some: readonly RealNode[],
): Promise<void> {
  const others = cluster.nodes.filter((node) => !some.includes(node));
  note(`cut ${namesOf(some)} off from ${namesOf(others)}`);
  for (const one of some)
    for (const other of others) {
      cluster.links.set(one.name, other.name, { isCut: true });
      cluster.links.set(other.name, one.name, { isCut: true });
    }
  await last();
  heal(cluster, note);
}

/** One node can send but not receive, or the other way round, on all its links or on one. */
async function cutOneWay(dependencies: FaultDependencies): Promise<void> {
  const { cluster, chance, note, last } = dependencies;
  const one = chance.oneIn(2) ? await leaderOrAny(dependencies) : chance.pick(cluster.nodes);
  const isDeaf = chance.oneIn(2);
  const others = cluster.nodes.filter((node) => node !== one);
  const cut = chance.oneIn(2) ? others : others.slice(0, 1);
  note(`${namesOf(cut)} ${isDeaf ? "are not heard by" : "do not hear"} ${one.name}`);
  for (const other of cut)
    cluster.links.set(isDeaf ? other.name : one.name, isDeaf ? one.name : other.name, { isCut: true });
  await last();
  heal(cluster, note);
}

/** Two halves that only one node in the middle still reaches. */
async function bridge({ cluster, chance, note, last }: FaultDependencies): Promise<void> {
  const nodes = chance.shuffled(cluster.nodes);
  const half = Math.floor((nodes.length - 1) / 2);
  const left = nodes.slice(1, 1 + half);
  const right = nodes.slice(1 + half);
  note(`${namesOf(left)} and ${namesOf(right)} reach each other through ${namesOf(nodes.slice(0, 1))} only`);
  for (const one of left)
    for (const other of right) {
      cluster.links.set(one.name, other.name, { isCut: true });
      cluster.links.set(other.name, one.name, { isCut: true });
    }
  await last();
  heal(cluster, note);
}

async function delayAll({ cluster, chance, note, last }: FaultDependencies): Promise<void> {
  const most = chance.pick([10, 50, 150]);
  note(`delay all links by up to ${most} ms`);
  for (const one of cluster.nodes)
    for (const other of cluster.nodes)
      if (one !== other) cluster.links.set(one.name, other.name, { delayMs: chance.between(1, most) });
  await last();
  heal(cluster, note);
}

async function slowOne(dependencies: FaultDependencies): Promise<void> {
  const { cluster, chance, note, last } = dependencies;
  const one = chance.oneIn(2) ? await leaderOrAny(dependencies) : chance.pick(cluster.nodes);
  note(`links of ${one.name} carry 64 KB/s`);
  for (const other of cluster.nodes)
    if (other !== one) {
      cluster.links.set(one.name, other.name, { bytesPerSecond: 64_000 });
      cluster.links.set(other.name, one.name, { bytesPerSecond: 64_000 });
    }
  await last();
  heal(cluster, note);
}

async function breakConnections({ cluster, chance, note }: FaultDependencies): Promise<void> {
  note("break connections");
  for (const one of cluster.nodes)
    for (const other of cluster.nodes)
      if (one !== other && chance.oneIn(2)) cluster.links.reset(one.name, other.name);
}

async function transfer({ cluster, chance, note }: FaultDependencies): Promise<void> {
  const to = chance.oneIn(3) ? null : chance.pick(cluster.nodes);
  note(`hand leadership to ${to?.name ?? "anybody"}`);
  await cluster.transferLeadership(to);
}

async function rollingRestart({ cluster, note }: FaultDependencies): Promise<void> {
  for (const node of [...cluster.nodes]) {
    note(`restart ${node.name}`);
    await node.stop();
    await node.start();
  }
}

/** Fills a node's disk for a while, preferably the leader's. The node must recover on its own. */
async function fullDisk(dependencies: FaultDependencies): Promise<void> {
  const { cluster, chance, note, last, smallDisks } = dependencies;
  const onSmall = cluster.nodes.filter(({ folder }) => smallDisks.some((disk) => folder.startsWith(disk)));
  const node = chance.pick(onSmall);
  if (chance.oneIn(2)) await cluster.transferLeadership(node);
  const disk = smallDisks.find((each) => node.folder.startsWith(each));
  assert(disk !== undefined, "the node is on a small disk");
  const leader = await cluster.leader();
  note(`the disk of ${node.name}${leader === node ? ", which leads," : ""} is full`);
  const empty = await fillDisk(disk, chance.between(0, 64 << 10));
  try {
    await last();
  } finally {
    empty();
    note(`the disk of ${node.name} has room again`);
  }
}

/** A new node replaces another, which is removed for good. Both happen under load. */
async function replaceOne(dependencies: FaultDependencies): Promise<void> {
  const { cluster, chance, note } = dependencies;
  note("a node joins");
  const newcomer = await cluster.addNode();
  const onSmall = ({ folder }: RealNode) => dependencies.smallDisks.some((disk) => folder.startsWith(disk));
  // Keep the nodes with small disks.
  const candidates = cluster.nodes.filter((node) => node !== newcomer && !onSmall(node));
  const leader = await cluster.leader();
  const leaves =
    chance.oneIn(3) && leader !== null && candidates.includes(leader) ? leader : chance.pick(candidates);
  note(`${newcomer.name} votes; ${leaves.name}${leaves === leader ? ", which leads," : ""} is removed`);
  await cluster.removeNode(leaves);
}

function heal(cluster: RealCluster, note: (what: string) => void): void {
  note("mend all links");
  cluster.links.healAll();
}

function namesOf(nodes: readonly RealNode[]): string {
  return nodes.map(({ name }) => name).join(", ");
}
