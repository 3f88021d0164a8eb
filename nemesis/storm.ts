/** Chooses faults and their times from a seed, and records them for the report. */
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { type Chance, chanceOf } from "./chance.ts";
import type { Fault, FaultDependencies } from "./faults.ts";
import type { RealCluster } from "./real-cluster.ts";

export interface StormOptions {
  readonly cluster: RealCluster;
  readonly faults: readonly Fault[];
  readonly seed: number;
  readonly durationMs: number;
  readonly smallDisks: readonly string[];
  /** Called for everything that is done. */
  readonly note: (what: string) => void;
}

/** One fault, with its start and end. */
export interface Blow {
  readonly fault: string;
  readonly leavesMajority: boolean;
  readonly from: number;
  readonly to: number;
}

const lastsMs = [500, 8_000] as const;
const calmMs = [500, 4_000] as const;

/** Lets faults happen, one or two at a time, until the time is up. Afterwards everything runs and all links work. */
export async function storm(options: StormOptions): Promise<readonly Blow[]> {
  const { cluster, faults, durationMs, note, smallDisks } = options;
  const chance = chanceOf(options.seed);
  const dependencies: FaultDependencies = {
    cluster,
    chance,
    note,
    smallDisks,
    last: () => sleep(chance.between(...lastsMs)),
  };
  const blows: Blow[] = [];
  const start = performance.now();
  while (performance.now() - start < durationMs) {
    await sleep(chance.between(...calmMs));
    const fault = draw(dependencies, faults);
    // Slow or broken links can be combined with any other fault.
    const ofLinks = faults.filter(({ name }) => /links|connections/.test(name));
    const second = ofLinks.length > 0 && chance.oneIn(4) ? draw(dependencies, ofLinks) : null;
    const from = performance.now();
    await Promise.all([
      fault.run(dependencies),
      second === null || second === fault ? null : second.run(dependencies),
    ]);
    blows.push({ fault: fault.name, leavesMajority: fault.leavesMajority, from, to: performance.now() });
  }
  cluster.links.healAll();
  return blows;
}

function draw(dependencies: FaultDependencies, faults: readonly Fault[]): Fault {
  const possible = faults.filter((fault) => fault.isPossible(dependencies));
  return weighted(dependencies.chance, possible);
}

function weighted(chance: Chance, list: readonly Fault[]): Fault {
  let ticket = chance.below(list.reduce((sum, { weight }) => sum + weight, 0));
  for (const fault of list) {
    ticket -= fault.weight;
    if (ticket < 0) return fault;
  }
  return present(list.at(-1), "a list to draw from is not empty");
}
