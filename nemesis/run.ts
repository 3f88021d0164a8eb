/**
 * `npm run nemesis` tests real nodes under real faults, on this machine.
 *
 *   npm run nemesis                                            two minutes on three nodes, from a new seed
 *   npm run nemesis -- --minutes 30 --nodes 3,5 --seed 7       half an hour on each size
 *   npm run nemesis -- --minutes 30 --report nemesis.md
 *   npm run nemesis -- --postgres                              on PostgreSQL, with a room and stalls inside commits
 *   npm run nemesis -- --keep                                  keeps the data and the logs
 *
 * Needs Linux: it reads from /proc who is connecting, and mounts small disks in its own namespace (`unshare`). If that
 * isn't allowed, it reports this and doesn't fill up any disk.
 */
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import os from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import { commandWithMounts, hasOwnMounts } from "./disks.ts";
import { nemesis } from "./nemesis.ts";
import { faultsOf, linesOf } from "./report.ts";

const { values } = parseArgs({
  options: {
    minutes: { type: "string", default: "2" },
    nodes: { type: "string", default: "3" },
    seed: { type: "string" },
    report: { type: "string" },
    postgres: { type: "boolean" },
    keep: { type: "boolean" },
    "upload-mb": { type: "string", default: "200" },
  },
});

/** Starts this program again with the right to mount small disks. The nodes that it starts see them too. */
function again(): number | Promise<number> {
  const { words, reason } = commandWithMounts();
  if (words === null) return run(`no disk is filled up: mounts are not allowed here (${reason})`);
  const [program = "", ...rest] = words;
  const command = [...rest, process.execPath, ...process.argv.slice(1)];
  const { status, signal } = spawnSync(program, command, { stdio: "inherit" });
  return signal === null ? (status ?? 1) : 1;
}

async function run(diskNote = ""): Promise<number> {
  const minutes = Number(values.minutes);
  const seed = Number(values.seed ?? Date.now() % 1_000_000);
  const sizes = values.nodes.split(",").map(Number);
  const lines: string[] = [];
  let broken = 0;
  for (const [place, nodes] of sizes.entries()) {
    const folder = fs.mkdtempSync(join(os.tmpdir(), "lyceum-nemesis-"));
    console.log(`\n## ${nodes} nodes, ${minutes} minutes, seed ${seed + place}, in ${folder}`);
    const database = values.postgres ? await serverForTests() : null;
    let hasPassed = false;
    try {
      const result = await nemesis({
        folder,
        nodes,
        databaseUrl: database?.url ?? null,
        seed: seed + place,
        minutes,
        diskNote,
        uploadBytes: Number(values["upload-mb"]) * 1_000_000,
        print: (line) => console.log(`  ${line}`),
      });
      const said = linesOf(result);
      for (const line of said) console.log(`  ${line}`);
      lines.push(`## ${nodes} nodes`, "", ...said.map((line) => `- ${line}`), "");
      hasPassed = faultsOf(result).length === 0;
      if (!hasPassed) broken++;
    } finally {
      await database?.stop();
      if (values.keep === true || !hasPassed) console.log(`  the data and the logs stay in ${folder}`);
      else fs.rmSync(folder, { recursive: true, force: true });
    }
  }
  if (values.report !== undefined) fs.writeFileSync(values.report, reportOf(lines, minutes, seed));
  return broken === 0 ? 0 : 1;
}

function reportOf(lines: readonly string[], minutes: number, seed: number): string {
  const [cpu] = os.cpus();
  const [load] = os.loadavg();
  return [
    "# Real nodes under real faults: latest results",
    "",
    `\`npm run nemesis --${values.postgres ? " --postgres" : ""} --minutes ${minutes} --nodes ${values.nodes} --seed ${seed}\`, ${new Date().toISOString().slice(0, 10)}, on ${os.cpus().length} cores (${cpu?.model.trim()}) shared with other work (load ${load?.toFixed(0)} at the end), Node ${process.version}.`,
    "",
    values.postgres ? aboutPostgres : about,
    "",
    ...lines,
  ].join("\n");
}

/** Explains what was done and checked to people who only read the figures. */
const about = `Each cluster is created with the command line and public operations, as an admin would. Every byte between two nodes
goes through a small proxy, so that links can be cut in one or both directions, delayed and slowed down. Two of the
nodes are on small disks that can be filled up. The seed decides the faults and their times, one or two at a time, in
any combination.

Meanwhile, thirteen clients use every node over HTTP:
- five use registers of the probe (strong reads, writes, compare-and-set),
- three append to lists with compare-and-set,
- three carry their position from node to node and read their own writes without a strong read,
- two post announcements, which only the idempotency key keeps from being created twice, and send old commands again.

Some stop without waiting, so that their results stay unknown.

Afterwards, the following must be true:
- Each key's history, with a last read, is linearizable (Wing and Gong's search, which also checks the simulator).
- What was acknowledged is in its place once, what is unknown at most once, and what was refused not at all.
- No session saw less than before, and every node gives the same answers.
- With all nodes halted at the same position, every row of every replicated table is the same.

The checker's own test (nemesis/checker.test.ts) gives it bad histories. "Longest time without a write" counts all
clients together. For faults that leave no majority, it includes the fault itself and the start of the nodes.`;

const aboutPostgres = `The nodes share one PostgreSQL database. They are killed, paused, and stalled inside a commit for 2 to 12 seconds.
The clients and their checks are those of [the run on Raft](nemesis.md). In addition, a guest on each node votes in one room.
What the room shows them, and what it has saved in the end, must be exactly the votes that it acknowledged.`;

process.exitCode = hasOwnMounts || values.postgres ? await run() : await again();
