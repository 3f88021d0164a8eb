/**
 * The chart's fleet, in the Kubernetes cluster of KUBECONFIG, which needs the metrics API. Besides PROOF_IMAGE, it needs
 * PROOF_DATABASE_URL (an empty database that this machine can reach too), PROOF_BLOBS_URL, and the bucket's AWS_ACCESS_KEY_ID
 * and AWS_SECRET_ACCESS_KEY. Its last step needs an adapter that serves lyceum_sockets: set PROOF_ADAPTER if there is one.
 */
import assert from "node:assert/strict";
import pg from "pg";
import { CannotRun } from "../needs.ts";
import type { ProofOptions } from "../run.ts";
import { addMissingMasterKey, requireImage, setUpSchool } from "./containers/both-sizes.ts";
import { openSockets } from "./containers/clients.ts";
import { duration } from "./containers/commands.ts";
import { createNamespace, type Namespace } from "./containers/namespace.ts";
import { until } from "./release/demo-journey.ts";

export const hasSample = false;

/** Without autoscaling at first, and small enough for a single machine. */
const values = [
  "size=fleet",
  "settingsSecret=lyceum-settings",
  ...Object.entries({ web: 2, live: 1, worker: 1 }).flatMap(([role, pods]) => [
    `fleet.${role}.minReplicas=${pods}`,
    `fleet.${role}.maxReplicas=${pods}`,
    `fleet.${role}.resources.requests.cpu=100m`,
  ]),
];

export async function prove({ print }: ProofOptions): Promise<void> {
  const databaseUrl = required("PROOF_DATABASE_URL");
  const secrets = {
    LYCEUM_DATABASE_URL: databaseUrl,
    LYCEUM_BLOBS_URL: required("PROOF_BLOBS_URL"),
    AWS_ACCESS_KEY_ID: required("AWS_ACCESS_KEY_ID"),
    AWS_SECRET_ACCESS_KEY: required("AWS_SECRET_ACCESS_KEY"),
  };
  await using namespace = await createNamespace(requireImage());
  const { kubectl, deploy, untilReady } = namespace;
  await addMissingMasterKey(namespace, values);
  await assert.rejects(deploy(...values), /Create the Secret lyceum-settings/);
  await namespace.createSecret("lyceum-settings", secrets);

  const took = await duration(() => installWithKilledMigration(namespace, databaseUrl));
  print(`installed in ${took}, although the migration's pod was killed halfway`);
  await untilReady("deployment/lyceum-web", 2);
  const { token, underLoad } = await setUpSchool(namespace, print);

  await underLoad("a web pod is deleted", async () => {
    const pods = await kubectl("get", "pods", "--selector=app.kubernetes.io/component=web", "--output=name");
    await kubectl("delete", pods.split("\n")[0] ?? "");
    await untilReady("deployment/lyceum-web", 2);
  });
  await underLoad("an upgrade with a misspelled setting is refused", async () => {
    await assert.rejects(deploy("settings.log-levl=warn"), /lyceum-migrate/);
    assert.match(await kubectl("logs", "job/lyceum-migrate"), /Did you mean LYCEUM_LOG_LEVEL/);
  });
  await underLoad("a rolling upgrade", async () => {
    await deploy("podAnnotations.proof=upgraded");
    // Helm doesn't wait for the old pods to stop, which is when requests could fail.
    await until(
      "the old pods are gone",
      async () => (await kubectl("get", "pods", "--output=jsonpath={..deletionTimestamp}")) === "",
      3_000,
    );
  });

  await underLoad("the autoscaler adds a web pod for CPU", async () => {
    await deploy("fleet.web.maxReplicas=3", "autoscaling.cpuPercent=20");
    await untilReady("deployment/lyceum-web", 3);
  });
  if (process.env.PROOF_ADAPTER === undefined)
    throw new CannotRun(
      "The other steps held, but scaling on sockets needs an adapter. Set PROOF_ADAPTER once there is one.",
    );
  const bySockets = ["metrics=adapter", "socketsPerPod=10", "cpuPercent=10000"];
  await deploy("fleet.live.maxReplicas=2", ...bySockets.map((value) => `autoscaling.${value}`));
  await namespace.whileRunning(
    openSockets,
    { url: "http://lyceum-live:8080", token, count: 20 },
    async () => {
      print(
        `the autoscaler adds a live pod for sockets: ${await duration(() => untilReady("deployment/lyceum-live", 2))}`,
      );
    },
  );
}

function required(variable: string): string {
  const value = process.env[variable];
  if (!value) throw new CannotRun(`Set ${variable}. The top of this file explains it.`);
  return value;
}

/** An open transaction with one of the school's tables stops the migration in the middle, where its pod is killed. */
async function installWithKilledMigration(
  { kubectl, deploy }: Namespace,
  databaseUrl: string,
): Promise<void> {
  const database = new pg.Client(databaseUrl);
  await database.connect();
  async function kill(): Promise<void> {
    const waiting =
      "select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))";
    await until("the migration waits", async () => (await database.query(waiting)).rowCount !== 0);
    await kubectl("delete", "pods", "--selector=app.kubernetes.io/component=migrate", "--now");
    await database.query("rollback");
  }
  try {
    await database.query("begin; create table materials ()");
    await Promise.all([deploy(...values), kill()]);
  } finally {
    await database.end();
  }
}
