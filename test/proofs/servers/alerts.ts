/**
 * Causes the faults of the five most important alerts in a real cluster. Each must fire in Prometheus, reach PagerDuty
 * through Alertmanager, and be resolved there afterwards. The rules wait as long as in production, so this takes about
 * 15 minutes. Needs Linux with user namespaces, for a small disk.
 */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { ChildNode } from "#app/cluster/local/child-node.ts";
import { answers, type ChildServer, startChildServer } from "#app/cluster/local/child-server.ts";
import { bareEnvironment } from "#app/testing/environment.ts";
import { adminEmail, password } from "#app/testing/test-node.ts";
import { minuteMs } from "#base/time-units.ts";
import { commandWithMounts, fillDisk } from "../../../nemesis/disks.ts";
import type { ProofOptions } from "../run.ts";
import { startThreeNodes, type ThreeNodes } from "./monitoring/cluster.ts";
import { dashboardQueries } from "./monitoring/files.ts";
import { type Monitoring, monitoringPrograms, startMonitoring } from "./monitoring/prometheus.ts";

export const hasSample = false;

const launcher = join(import.meta.dirname, "../../../bin/lyceum.js");
const waitMsMax = 8 * minuteMs;

export async function prove({ print }: ProofOptions): Promise<void> {
  monitoringPrograms();
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-alerts-"));
  cleanUp.defer(() => rm(folder, { recursive: true }));
  const school = await startThreeNodes(cleanUp, folder);
  const [first, second, third] = school.nodes;
  const onSmallDisk = await moveToSmallDisk(cleanUp, third);
  const urls = school.nodes.map(({ url }) => url);
  const monitoring = await startMonitoring(cleanUp, folder, urls);
  cleanUp.defer(keepSigningIn(first));

  const expected = new Set<string>();
  const triggered = () => monitoring.events().filter(({ event_action }) => event_action === "trigger");
  async function expectAlerts(fault: string, ...names: string[]): Promise<void> {
    const since = performance.now();
    const waits = names.map(async (name) => {
      expected.add(name);
      const { payload } = await waitFor(name, () =>
        triggered().find((event) => event.payload.class === name),
      );
      const seconds = Math.round((performance.now() - since) / 1_000);
      print(`${fault}: ${name} after ${seconds} s, ${payload.severity}, "${payload.summary}"`);
    });
    await Promise.all(waits);
    assert.deepEqual(new Set(triggered().map(({ payload }) => payload.class)), expected, "no other alerts");
  }

  await runDashboards(school, monitoring, print);
  await expectAlerts("a healthy cluster");

  await fillDisk(`/proc/${onSmallDisk.pid}/root${third.folder.path}`, 0);
  await expectAlerts("a full disk", "LyceumReadOnly");

  await Promise.all([second, onSmallDisk].map(kill));
  await expectAlerts("two nodes killed", "LyceumNoLeader", "LyceumNodeDown", "LyceumJourneyFailing");

  await kill(first);
  await expectAlerts("the last node killed", "LyceumDown");

  await Promise.all(school.nodes.map((node) => school.start(node.folder).ready()));
  await waitFor("the end of all incidents", () => {
    const latest = new Map(monitoring.events().map((event) => [event.dedup_key, event.event_action]));
    return ![...latest.values()].includes("trigger");
  });
  print("the nodes started again: all incidents were resolved");
}

/** Prometheus must accept every query. Some panels are empty, because this school has no PostgreSQL, games or models. */
async function runDashboards(
  { nodes, askTutor }: ThreeNodes,
  monitoring: Monitoring,
  print: ProofOptions["print"],
): Promise<void> {
  await waitFor("rates for the tutor", async () => {
    await askTutor(nodes[0]);
    await sleep(4_000);
    return monitoring.seriesCount('journey:burn_rate:1h{journey="tutor",objective="latency"}');
  });
  const queries = dashboardQueries();
  const empty = new Set<string>();
  for (const { panel, query } of queries) if ((await monitoring.seriesCount(query)) === 0) empty.add(panel);
  print(`Prometheus ran ${queries.length} dashboard queries. Without data: ${[...empty].join("; ")}`);
}

/** Restarts a node with a copy of its folder on a disk of 256 MB, which only that process sees. */
async function moveToSmallDisk(cleanUp: AsyncDisposableStack, node: ChildNode): Promise<ChildServer> {
  const { words, reason } = commandWithMounts();
  assert(words !== null, `This machine doesn't allow a small disk: ${reason}`);
  await node.stop();
  const script = `cp -a "$1" "$1.copy" && mount -t tmpfs -o size=256m,mode=700 none "$1" && cp -a "$1.copy/." "$1" &&
    exec env -u LYCEUM_NEMESIS_MOUNTS "$2" "$3" serve --data "$1"`;
  const [program = "", ...options] = words;
  const server = startChildServer({
    name: node.name,
    command: [program, ...options, "sh", "-c", script, "sh", node.folder.path, process.execPath, launcher],
    logFile: `${node.folder.path}.log`,
    spawnOptions: { env: bareEnvironment },
    isReady: () => answers(`${node.url}/readyz`),
  });
  cleanUp.defer(async () => void (await server.stop()));
  await server.ready();
  return server;
}

/** Someone signs in every few seconds, whatever happens. Returns the function that stops this. */
function keepSigningIn({ url }: ChildNode): () => void {
  const request = {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ email: adminEmail, password }),
  };
  const signIn = () => fetch(`${url}/api/v1/identity/sign-in`, request).then((response) => response.text());
  const timer = setInterval(() => signIn().catch(() => {}), 4_000);
  return () => clearInterval(timer);
}

async function kill({ pid, ended }: ChildServer): Promise<void> {
  process.kill(pid, "SIGKILL");
  await ended;
}

async function waitFor<Found>(what: string, look: () => Found | Promise<Found>): Promise<NonNullable<Found>> {
  for (const endAt = performance.now() + waitMsMax; performance.now() < endAt; await sleep(1_000)) {
    const found = await look();
    if (found) return found;
  }
  assert.fail(`waited in vain for ${what}`);
}
