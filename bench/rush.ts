/**
 * What a whole class does at the same time: it submits before a deadline, sits an exam, and looks at released grades.
 * Each rush runs on one node, on three, and on two with PostgreSQL. With several nodes, this checkout runs it once more while one is killed.
 * `--players N` is the size of the class, and `--layout` picks one of the three. The students run on the same cores (Linux).
 */
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import { cpuMsOfTree, timeAt } from "./cluster/figures.ts";
import { postmasterPid } from "./costs.ts";
import { type Side, withSides } from "./crowd/nodes.ts";
import { metric } from "./game/school.ts";
import type { BenchOptions } from "./run.ts";
import { ClassUnderTest, type Tally } from "./rush/class.ts";
import { rushes } from "./rush/rushes.ts";

const layouts = {
  single: { title: "One node", nodes: 1 },
  raft: { title: "Three nodes", nodes: 3 },
  postgres: { title: "Two nodes on PostgreSQL", nodes: 2 },
};

export async function bench(options: BenchOptions): Promise<void> {
  const { sample, layout, print } = options;
  const users = options.players ?? (sample ? 20 : 2_000);
  const people = Math.ceil(users * 1.06) + 1;
  const size = { people, courses: 1, studentsPerCourse: users, assignments: 9, materials: 10, threads: 4 };
  for (const [name, { title, nodes }] of Object.entries(layouts)) {
    if (layout !== null && layout !== name) continue;
    await using cleanUp = new AsyncDisposableStack();
    const server = name === "postgres" ? await serverForTests() : null;
    cleanUp.defer(async () => server?.stop());
    const databasePids = server === null ? [] : [await postmasterPid(server.url)];
    const school = { ...options, users, size, nodes, processes: 1, serverUrl: server?.url ?? null };
    await withSides(school, async (sides) => {
      print(`${title}, ${users} students:`);
      for (let round = 0; round < options.rounds; round++)
        for (const side of round % 2 === 0 ? sides : sides.toReversed())
          await measure(side, { ...options, databasePids, kills: false });
      const now = present(sides.at(-1), "this checkout");
      if (nodes > 1) await measure(now, { ...options, databasePids, kills: true });
    });
  }
}

interface Round extends Pick<BenchOptions, "sample" | "print"> {
  readonly databasePids: readonly number[];
  /** Whether a node is killed in the middle of each rush. With Raft, it's the leader. */
  readonly kills: boolean;
}

async function measure(side: Side, { sample, print, databasePids, kills }: Round): Promise<void> {
  using students = new ClassUnderTest(side);
  for (const rush of rushes) {
    const durationMs = sample ? 4_000 : rush.durationMs;
    const run = await rush.prepare(students, durationMs);
    const usedSince = await usageOf(side, databasePids);
    students.takeTally();
    const [faults] = await Promise.all([run(), kills && killLeader(side, durationMs / 2)]);
    const tally = students.takeTally();
    const usage = kills ? "a node was killed" : await usedSince(side.users.length, tally.commands);
    print(`  ${side.name}, ${rush.title}: ${describe(tally, side.users.length)}, ${usage}`);
    for (const [fault, count] of Object.entries(await faults()))
      if (count > 0) print(`    ${count} ${fault}`);
    await side.restartEnded();
  }
}

async function killLeader({ nodes }: Side, afterMs: number): Promise<void> {
  await sleep(afterMs);
  const leads = await Promise.all(nodes.map((node) => metric(node, "raft_is_leader")));
  const node = present(nodes[Math.max(0, leads.indexOf(1))], "a node");
  process.kill(node.pid, "SIGKILL");
  await node.ended;
}

/** Returns a function that describes what the nodes and their database have used from now on. */
async function usageOf({ nodes }: Side, databasePids: readonly number[]) {
  const sum = (values: readonly number[]) => values.reduce((all, each) => all + each, 0);
  const cpuMs = () => sum([...nodes.map(({ pid }) => pid), ...databasePids].map(cpuMsOfTree));
  const conflicts = async () =>
    sum(await Promise.all(nodes.map((node) => metric(node, "store_conflicts_total"))));
  const before = { conflicts: await conflicts(), cpuMs: cpuMs() };
  return async (students: number, commands: number) => {
    const cpu = `${((cpuMs() - before.cpuMs) / students).toFixed(1)} ms of CPU each`;
    const share = ((await conflicts()) - before.conflicts) / commands;
    return databasePids.length === 0 ? cpu : `${cpu}, ${(100 * share).toFixed(1)}% serialization failures`;
  };
}

function describe({ waitsMs, requests, refused, failures }: Tally, students: number): string {
  const [failure] = failures;
  return (
    `p50 ${timeAt(waitsMs, 0.5)}, p99 ${timeAt(waitsMs, 0.99)}, ${(requests / students).toFixed(1)} requests each, ${refused} refused` +
    (failure === undefined ? "" : `, ${failures.length} gave up (${failure})`)
  );
}
