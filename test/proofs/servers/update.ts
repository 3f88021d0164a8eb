/**
 * Each school with a term's work runs on the real release that made it: on one node, on three, and on PostgreSQL. It's then
 * updated as docs/operate/update.md says, and all its nodes are killed in the middle of that. After the next start, every node must
 * answer what that release did, and take new work. So must a school that is restored from that release's backup, on both databases.
 * Needs this repository's history, and faketime to run on the school's own date.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, mkdtempDisposable, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { CliFailure } from "#api/cli/failure.ts";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { type NodeFolder, namedNodeFolder } from "#app/cluster/local/node-folder.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { unpack } from "#app/releases/kept-school.ts";
import { keptTerms, type TermOfRelease } from "#app/releases/kept-terms.ts";
import type { KeptTerm } from "#app/releases/term/kept-term.ts";
import { schemaKnown } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import { failureTable, Refusal } from "#kernel/declare/errors.ts";
import { fixturePassword } from "#slices/identity/fixtures.ts";
import { root } from "../../architecture/imports.ts";
import { CannotRun } from "../needs.ts";
import { rowsOf } from "../postgres/servers.ts";
import type { ProofOptions } from "../run.ts";
import { eventually } from "./school.ts";

export const hasSample = false;

const run = promisify(execFile);
const refusedStatuses: number[] = [failureTable.forbidden.exit, failureTable.not_found.exit];

interface Stage {
  readonly cleanUp: AsyncDisposableStack;
  readonly parent: string;
  /** It has the school. */
  readonly first: NodeFolder;
  /** The settings of the nodes that start from now on. */
  readonly environment: NodeJS.ProcessEnv;
  folder(name: string): Promise<NodeFolder>;
  startOld(folder: NodeFolder): Promise<ChildNode>;
  oldCommand(folder: NodeFolder, ...words: string[]): Promise<unknown>;
}

interface OldSchool {
  readonly nodes: readonly ChildNode[];
  migrationCount(): Promise<number>;
}

const sizes: Record<string, (stage: Stage) => Promise<OldSchool>> = {
  "one node": async ({ first, startOld }) => onSqlite([await startOld(first)]),
  async "three nodes"({ first, folder, startOld, oldCommand }) {
    await oldCommand(first, "cluster", "init");
    const leader = await startOld(first);
    const [nodes, admin] = [[leader], await adminOf(leader)];
    for (const next of [await folder("second"), await folder("third")]) {
      const { token } = (await admin("cluster.createJoinToken", {})) as { token: string };
      await oldCommand(next, "cluster", "join", token);
      nodes.push(await startOld(next));
    }
    await eventually(async () => {
      const view = (await admin("cluster.getCluster", {})) as { nodes: { role: string }[] };
      return view.nodes.filter(({ role }) => role === "voter")[2];
    });
    return onSqlite(nodes);
  },
  async "two nodes on PostgreSQL"({ cleanUp, parent, environment, first, folder, startOld, oldCommand }) {
    const { url } = cleanUp.adopt(await serverForTests(), (server) => server.stop());
    const files = join(parent, "files");
    await mkdir(files);
    const blobs = pathToFileURL(files).href;
    await oldCommand(first, "move", "--to-database-url", url, "--to-blobs-url", blobs);
    environment.LYCEUM_DATABASE_URL = url;
    environment.LYCEUM_BLOBS_URL = blobs;
    environment.LYCEUM_MASTER_KEY = join(first.path, "master.key");
    return {
      nodes: [await startOld(await folder("a")), await startOld(await folder("b"))],
      migrationCount: async () => (await rowsOf(url, "select from store_migrations")).length,
    };
  },
};

export async function prove(options: ProofOptions): Promise<void> {
  for (const term of keptTerms.toReversed()) await proveUpdate(term, options);
}

async function proveUpdate(term: TermOfRelease, { seed, print }: ProofOptions): Promise<void> {
  const { faketime } = findPrograms(["faketime"]);
  const library = (await run(faketime, ["-m", "-f", "+0", "printenv", "LD_PRELOAD"])).stdout.trim();
  await using old = await mkdtempDisposable(join(tmpdir(), `lyceum-${term.release}-`));
  const oldProgram = await checkOutOldRelease(term.commit, old.path);

  for (const [size, openOldSchool] of Object.entries(sizes)) {
    await using cleanUp = new AsyncDisposableStack();
    const parent = cleanUp.use(await mkdtempDisposable(join(tmpdir(), "lyceum-update-"))).path;
    const kept = await unpack<KeptTerm>(term.zip, parent);
    cleanUp.defer(shiftClockOfChildren(library, kept.now));
    const environment = { LYCEUM_EMBEDDING_MODEL: "off" };
    const start = (folder: NodeFolder, program?: string) =>
      cleanUp.adopt(
        startChildNode(folder, environment, "serve", program),
        async (node) => void (await node.stop()),
      );
    const folder: Stage["folder"] = (name) =>
      namedNodeFolder(parent, name, { "web-root": parent, "public-url": "http://localhost" });
    const { nodes, migrationCount } = await openOldSchool({
      cleanUp,
      parent,
      environment,
      folder,
      first: await folder("data"),
      async startOld(each) {
        const node = start(each, oldProgram);
        await node.ready();
        return node;
      },
      oldCommand: ({ path }, ...words) => run(process.execPath, [oldProgram, ...words, "--data", path]),
    });
    const before = await migrationCount();
    await Promise.all(nodes.map((node) => node.stop()));

    // An update with fewer migrations is over before a signal can arrive.
    const halfOfThem = Math.floor((schemaKnown - before) / 2);
    const doomed = halfOfThem === 0 ? [] : nodes.map((node) => start(node.folder));
    const giveUpAt = performance.now() + 300_000;
    // Not among the last ones, which could be done before the signal arrives.
    const killAfter = halfOfThem === 0 ? before : before + 1 + (seed % halfOfThem);
    while ((await migrationCount()) < killAfter) {
      assert(performance.now() < giveUpAt, "the update begins");
      // This throws with the node's output.
      await doomed.find(({ hasEnded }) => hasEnded)?.ready();
      await sleep(5);
    }
    for (const { pid } of doomed) process.kill(-pid, "SIGKILL");
    await Promise.all(doomed.map(({ ended }) => ended));
    const reached = await migrationCount();
    assert(doomed.length === 0 || reached < schemaKnown, "the update was interrupted");

    const updated = nodes.map((node) => start(node.folder));
    await Promise.all(updated.map((node) => node.ready()));
    await eventually(async () => (await migrationCount()) === schemaKnown || undefined);
    for (const node of updated) await compareAnswers(term, node, kept);
    for (const node of updated)
      await (await adminOf(node))("courses.createCourse", { code: node.name, title: "New", term: "Summer" });
    const killed = doomed.length === 0 ? "not killed" : `killed after ${reached - before}`;
    print(
      `${term.release}, ${size}: ${schemaKnown - before} migrations, ${killed}, and the same answers after the next start`,
    );
  }
  for (const engine of ["SQLite", "PostgreSQL"] as const) {
    await proveBackup(term, engine, { oldProgram, library });
    print(`${term.release}, its backup restored on ${engine}: the same answers`);
  }
}

async function proveBackup(
  term: TermOfRelease,
  engine: "SQLite" | "PostgreSQL",
  { oldProgram, library }: { readonly oldProgram: string; readonly library: string },
): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const parent = cleanUp.use(await mkdtempDisposable(join(tmpdir(), "lyceum-update-"))).path;
  const kept = await unpack<KeptTerm>(term.zip, parent);
  cleanUp.defer(shiftClockOfChildren(library, kept.now));
  const [old, file, restored] = [
    join(parent, "data"),
    join(parent, "school.backup"),
    join(parent, "restored"),
  ];
  await run(process.execPath, [oldProgram, "backup", file, "--data", old]);

  const environment: NodeJS.ProcessEnv = { LYCEUM_EMBEDDING_MODEL: "off" };
  if (engine === "PostgreSQL")
    environment.LYCEUM_DATABASE_URL = cleanUp.adopt(await serverForTests(), (server) => server.stop()).url;
  const restore = ["restore", file, "--data", restored, "--key-from", join(old, "master.key")];
  await run(process.execPath, [join(root, "bin/lyceum.js"), ...restore], {
    env: { ...process.env, ...environment },
  });
  const folder = await namedNodeFolder(parent, "restored", {
    "web-root": parent,
    "public-url": "http://localhost",
  });
  const node = cleanUp.adopt(
    startChildNode(folder, environment, "serve"),
    async (each) => void (await each.stop()),
  );
  // A restored school isn't ready until it's opened.
  const admin = await eventually(() => adminOf(node).catch(() => undefined));
  await admin("system.openSchool", {});
  await compareAnswers(term, node, kept);
}

/** Returns its program. Today's packages are enough to start it, move it and back it up. */
async function checkOutOldRelease(commit: string, folder: string): Promise<string> {
  const archive = join(folder, "release.tar");
  await run("git", ["archive", "--output", archive, commit], { cwd: root }).catch((cause: unknown) => {
    throw new CannotRun("It needs a clone with its history: run `git fetch --unshallow`.", { cause });
  });
  await run("tar", ["--extract", "--file", archive], { cwd: folder });
  await symlink(join(root, "node_modules"), join(folder, "node_modules"));
  return join(folder, "src/app/main.ts");
}

/** Includes PostgreSQL and the checks of certificates. Returns a function that undoes it. */
function shiftClockOfChildren(library: string, now: number): () => void {
  const seconds = Math.ceil((now - Date.now()) / 1_000);
  const variables = {
    LD_PRELOAD: library,
    FAKETIME: seconds < 0 ? `${seconds}` : `+${seconds}`,
    FAKETIME_DONT_FAKE_MONOTONIC: "1",
    // That workaround makes threads that wait with a timeout spin.
    FAKETIME_FORCE_MONOTONIC_FIX: "0",
  };
  Object.assign(process.env, variables);
  return () => {
    for (const name of Object.keys(variables)) delete process.env[name];
  };
}

function onSqlite(nodes: readonly ChildNode[]): OldSchool {
  const file = join(present(nodes[0], "a node").folder.path, "store/gen-1/state.db");
  return {
    nodes,
    async migrationCount() {
      using database = new DatabaseSync(file, { readOnly: true, timeout: 10_000 });
      return database.prepare("SELECT name FROM _migrations").all().length;
    },
  };
}

async function adminOf({ url }: ChildNode) {
  const account = { email: "noor@lindenhof.example", password: fixturePassword };
  const { token } = (await schoolClient([url], null)("identity.signIn", account)) as { token: string };
  return schoolClient([url], token);
}

/** Asks with the sessions that people had before the update. */
async function compareAnswers(term: TermOfRelease, { url }: ChildNode, kept: KeptTerm): Promise<void> {
  const clients = new Map(Object.values(kept.people).map(({ token }) => [token, schoolClient([url], token)]));
  async function call<Output>(token: string | null, operation: string, input: JsonObject): Promise<Output> {
    try {
      return (await present(clients.get(token ?? ""), "a client")(operation, input)) as Output;
    } catch (error) {
      if (error instanceof CliFailure && refusedStatuses.includes(error.exitStatus))
        throw new Refusal("forbidden", error.message);
      if (!(error instanceof CliFailure && error.code === "rate_limited")) throw error;
      await sleep(5_000);
      return call(token, operation, input);
    }
  }
  await term.compare({ call }, kept);
}
