/**
 * What a student's action costs, on SQLite and on PostgreSQL. `docs/operate/sizing.md` is calculated from these
 * figures. They are CPU time, so other work on the machine changes them little (Linux).
 */
import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import { cpuMsOfTree } from "./cluster/figures.ts";
import { type ActionName, actionNames, actions } from "./crowd/actions.ts";
import { withCrowdSchool } from "./crowd/school.ts";
import { Users } from "./crowd/users.ts";
import type { BenchOptions } from "./run.ts";

/** Subscribers and live updates are part of an action's cost, so they get this long to finish. */
const settleMs = 1_000;

export async function bench({ sample, print }: BenchOptions): Promise<void> {
  const count = sample ? 100 : 500;
  await measure({ count, databaseUrl: null, print });
  const database = await serverForTests();
  await measure({ count, databaseUrl: database.url, print }).finally(() => database.stop());
}

async function measure(options: { count: number; databaseUrl: string | null; print: BenchOptions["print"] }) {
  const { count, databaseUrl, print } = options;
  await withCrowdSchool({ users: count, processes: 1, databaseUrl, print() {} }, async ({ node, users }) => {
    const pids = databaseUrl === null ? [node.pid] : [node.pid, await postmasterPid(databaseUrl)];
    const crowd = new Users();
    await crowd.add(node.url, users);

    /** Milliseconds for each of `pids`. */
    async function costOf(action: ActionName): Promise<number[]> {
      const before = pids.map(cpuMsOfTree);
      await crowd.doOnce(action);
      await sleep(settleMs);
      const [failure] = (await crowd.take()).failures;
      if (failure !== undefined) throw new Error(failure);
      return pids.map((pid, at) => (cpuMsOfTree(pid) - (before[at] ?? 0)) / count);
    }

    const show = (name: string, costs: readonly number[]) =>
      print(`${name.padEnd(9)}${costs.map((ms) => `${ms.toFixed(2)} ms`.padStart(11)).join("")}`);
    print(databaseUrl === null ? "On SQLite, the node:" : "On PostgreSQL, the node and the database:");
    let mix = pids.map(() => 0);
    for (const action of actionNames) {
      // Until code has run about a thousand times, compiling it costs more than running it.
      for (let round = 0; round < 2; round++) await costOf(action);
      const costs = await costOf(action);
      mix = mix.map((sum, at) => sum + ((costs[at] ?? 0) * actions[action].share) / 100);
      show(action, costs);
    }
    show("the mix", mix);
    await crowd.keep(0);
  });
}

/** The process that starts all others of the server. */
async function postmasterPid(connectionString: string): Promise<number> {
  const client = new pg.Client({ connectionString });
  await client.connect();
  try {
    const { rows } = await client.query<{ data_directory: string }>("show data_directory");
    return Number.parseInt(await readFile(`${rows[0]?.data_directory}/postmaster.pid`, "latin1"), 10);
  } finally {
    await client.end();
  }
}
