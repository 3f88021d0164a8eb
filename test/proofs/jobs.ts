/**
 * Jobs in three lanes on three real nodes, while the leader and the others are killed at random. Now and then a node
 * is frozen until its leases have ended, so that it reports results that are no longer its own. Afterwards, every node
 * must have each effect exactly once. There are 20 jobs for each `count`: 10,000 by default.
 */
import assert from "node:assert/strict";
import fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { leaseMs } from "#kernel/jobs/leases.ts";
import { chanceOf } from "../../nemesis/chance.ts";
import { RealCluster } from "../../nemesis/real-cluster.ts";
import type { RealNode } from "../../nemesis/real-node.ts";
import type { Outcome, Question } from "./jobs/node.ts";
import { keysOf } from "./jobs/slice.ts";
import type { ProofOptions } from "./run.ts";

/** Its short form is a test: `src/kernel/cluster/real-group.test.ts`. */
export const hasSample = false;

const jobsPerFault = 400;
const freezeEvery = 8;
const patienceMs = 180_000;

export async function prove(options: ProofOptions): Promise<void> {
  const folder = fs.mkdtempSync(join(tmpdir(), "lyceum-jobs-"));
  const program = join(import.meta.dirname, "jobs/node.ts");
  const cluster = await RealCluster.start({ folder, nodes: 3, hasProxies: false, tokens: 1, program });
  const total = options.count * 20;
  try {
    await runWithFaults(cluster, total, options);
    await check(cluster, total, options);
  } catch (error) {
    options.print(`the data and logs are in ${folder}`);
    throw error;
  } finally {
    await cluster.close();
  }
  fs.rmSync(folder, { recursive: true });
}

async function runWithFaults(
  cluster: RealCluster,
  total: number,
  { seed, print }: ProofOptions,
): Promise<void> {
  const chance = chanceOf(seed);
  const faults = new Map<string, number>();
  for (let from = 0, round = 0; from < total; from += jobsPerFault, round++) {
    await ask(cluster.nodes, { kind: "enqueue", from, to: Math.min(total, from + jobsPerFault) });
    const leader = present(await cluster.leader(patienceMs), "a leader");
    const victim = chance.oneIn(2) ? leader : chance.pick(cluster.nodes.filter((node) => node !== leader));
    await sleep(chance.between(100, 1_500));
    const freezes = round % freezeEvery === 1;
    if (freezes) {
      victim.pause();
      await sleep(leaseMs + 5_000);
      victim.resume();
    } else {
      await victim.kill();
      await sleep(chance.below(2_000));
      await victim.start();
    }
    const fault = `${victim === leader ? "leader" : "follower"} ${freezes ? "frozen" : "killed"}`;
    faults.set(fault, (faults.get(fault) ?? 0) + 1);
  }
  print(`${total} jobs; ${[...faults].map(([fault, times]) => `${fault}: ${times}`).join(", ")}`);
}

async function check({ nodes }: RealCluster, total: number, { print }: ProofOptions): Promise<void> {
  for (const until = performance.now() + patienceMs; ; await sleep(500)) {
    const open = await ask<Record<string, number>>(nodes, { kind: "count" });
    if (Object.values(open).every((count) => count === 0)) break;
    assert.ok(performance.now() < until, `jobs are left: ${JSON.stringify(open)}`);
  }
  const expected = Array.from({ length: total }, (_, number) => keysOf(number)).flat();
  for (const node of nodes) {
    const { effects, interrupted } = await ask<Outcome>([node], { kind: "outcome" });
    const keys = new Set(effects.map(({ key }) => key));
    const lost = expected.filter((key) => !keys.has(key)).length;
    const doubled = effects.length - keys.size;
    const byFollowers = effects.filter(({ by }) => by === "follower").length;
    print(
      `${node.name}: ${effects.length} effects (${byFollowers} from followers), ${lost} lost, ${doubled} doubled; ` +
        `${interrupted} jobs were interrupted`,
    );
    assert.deepEqual({ lost, effects: effects.length }, { lost: 0, effects: expected.length });
    assert.ok(byFollowers > 0 && interrupted > 0, "followers worked, and faults hit running jobs");
    assert.deepEqual(node.unexpectedEnds, []);
  }
}

/** Asks the nodes in turn until one can answer. */
async function ask<Value>(nodes: readonly RealNode[], question: Question): Promise<Value> {
  for (const until = performance.now() + patienceMs; ; await sleep(200)) {
    for (const node of nodes) {
      const answer = (await node.ask(question)) as { value: Value } | { error: string };
      if ("value" in answer) return answer.value;
      assert.ok(performance.now() < until, answer.error);
    }
  }
}
