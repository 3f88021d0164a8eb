/**
 * A new cluster and a fresh demo raise no alert. Then this causes the faults of the six most important ones. Each must fire in
 * Prometheus, reach PagerDuty through Alertmanager, and be resolved there afterwards. At last Prometheus stops, and so must
 * the heartbeat. The rules wait as long as in production, so this takes about 20 minutes. Needs Linux with user namespaces.
 */

import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { answers, type ChildServer, startChildServer } from "#app/cluster/local/child-server.ts";
import { namedNodeFolder } from "#app/cluster/local/node-folder.ts";
import { backup } from "#app/commands/backup.ts";
import { bareEnvironment, withoutModel } from "#app/testing/environment.ts";
import { adminEmail, password } from "#app/testing/test-node.ts";
import { present } from "#base/assert.ts";
import { minuteMs } from "#base/time-units.ts";
import { commandWithMounts, fillDisk } from "../../../nemesis/disks.ts";
import { requireMounts } from "../needs.ts";
import type { ProofOptions } from "../run.ts";
import { startThreeNodes, type ThreeNodes } from "./monitoring/cluster.ts";
import { dashboardQueries } from "./monitoring/files.ts";
import { type Monitoring, monitoringPrograms, startMonitoring } from "./monitoring/prometheus.ts";

export const hasSample = false;

const lyceum = join(import.meta.dirname, "../../../bin/lyceum.js");
const waitMsMax = 8 * minuteMs;
/** Alertmanager calls every 60 to 90 seconds. */
const heartbeatGapMsMax = 100_000;

export async function prove({ print }: ProofOptions): Promise<void> {
  monitoringPrograms();
  requireMounts();
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-alerts-"));
  cleanUp.defer(() => rm(folder, { recursive: true }));
  const demo = startChildNode(await namedNodeFolder(folder, "demo", {}), withoutModel, "start");
  cleanUp.defer(async () => void (await demo.stop()));
  const school = await startThreeNodes(cleanUp, folder);
  const [first, second, third] = school.nodes;
  await demo.ready();
  const urls = school.nodes.map(({ url }) => url);
  const monitoring = await startMonitoring(cleanUp, folder, { cluster: urls, demo: [demo.url] });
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
  await expectCalm(monitoring, urls.length + 1);
  print("a new cluster and a fresh demo: only Watchdog fires, and no alert is pending");

  const onSmallDisk = await moveToSmallDisk(cleanUp, third);
  const underAFile = join(`${first.folder.path}.log`, "school.backup");
  await assert.rejects(
    backup(first.folder.config, underAFile, () => {}),
    { code: "EEXIST" },
  );
  await fillDisk(`/proc/${onSmallDisk.pid}/root${third.folder.path}`, 0);
  await expectAlerts("a failed backup and a full disk", "LyceumBackupFailed", "LyceumReadOnly");

  await Promise.all([second, onSmallDisk].map(kill));
  await expectAlerts("two nodes killed", "LyceumNoLeader", "LyceumNodeDown", "LyceumJourneyFailing");

  await kill(first);
  await expectAlerts("the last node killed", "LyceumDown");

  await Promise.all(school.nodes.map((node) => school.start(node.folder).ready()));
  await backup(second.folder.config, join(folder, "school.backup"), () => {});
  await waitFor("the end of all incidents", () => {
    const latest = new Map(monitoring.events().map((event) => [event.dedup_key, event.event_action]));
    return ![...latest.values()].includes("trigger");
  });
  print("the nodes started again, and another one was backed up: all incidents were resolved");
  assert.deepEqual(
    await monitoring.series('count_over_time(ALERTS{namespace="demo",alertstate="firing"}[1h])'),
    [],
  );

  const isSilent = () => performance.now() - monitoring.lastHeartbeatAt() > heartbeatGapMsMax;
  assert(!isSilent(), "the heartbeat goes on while monitoring works");
  await monitoring.stopPrometheus();
  const stoppedAt = performance.now();
  await waitFor("the end of the heartbeat", isSilent);
  print(
    `Prometheus stopped: the last heartbeat came ${Math.round((monitoring.lastHeartbeatAt() - stoppedAt) / 1_000)} s later`,
  );
}

/** Some alerts only fire after an hour, so none may be pending either. */
async function expectCalm(monitoring: Monitoring, nodeCount: number): Promise<void> {
  await waitFor(
    "a minute of metrics from each node",
    async () =>
      (await monitoring.series("count_over_time(lyceum_runner_ready[5m]) > 4")).length === nodeCount,
  );
  assert.notDeepEqual(
    await monitoring.series('lyceum_prediction_auc{namespace="demo"}'),
    [],
    "the demo's model has been checked for drift",
  );
  const alerts = await monitoring.series("ALERTS");
  assert.deepEqual(
    alerts.map(({ alertname }) => alertname),
    ["Watchdog"],
  );
  await waitFor("a heartbeat", monitoring.lastHeartbeatAt);
  assert.deepEqual(monitoring.events(), []);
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
    return (await monitoring.series('journey:burn_rate:1h{journey="tutor",objective="latency"}')).length;
  });
  const queries = dashboardQueries();
  const empty = new Set<string>();
  for (const { panel, query } of queries) if ((await monitoring.series(query)).length === 0) empty.add(panel);
  print(`Prometheus ran ${queries.length} dashboard queries. Without data: ${[...empty].join("; ")}`);
}

/** Restarts a node with a copy of its folder on a disk of 256 MB, which only that process sees. */
async function moveToSmallDisk(cleanUp: AsyncDisposableStack, node: ChildNode): Promise<ChildServer> {
  const words = present(commandWithMounts().words, "this machine allows mounts");
  await node.stop();
  const script = `cp -a "$1" "$1.copy" && mount -t tmpfs -o size=256m,mode=700 none "$1" && cp -a "$1.copy/." "$1" &&
    exec env -u LYCEUM_NEMESIS_MOUNTS "$2" "$3" serve --data "$1"`;
  const [program = "", ...options] = words;
  const server = startChildServer({
    name: node.name,
    command: [program, ...options, "sh", "-c", script, "sh", node.folder.path, process.execPath, lyceum],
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
