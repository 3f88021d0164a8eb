/**
 * The demo school's training run in a real MLflow that is down at first, read back with MLflow's own client, and an
 * export read with pyarrow. Needs `mlflow` on PATH, with its Python next to it.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { answers, startChildServer } from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { present } from "#base/assert.ts";
import { freePorts } from "#base/free-ports.ts";
import type { PredictionModel } from "#slices/predictions/registry/model-status.ts";
import type { ProofOptions } from "../run.ts";
import { createSchool, eventually, openSchoolWith } from "./school.ts";

export const hasSample = false;

const readBack = `
import json, sys, mlflow, pyarrow.parquet
url, model, export = sys.argv[1:]
mlflow.set_tracking_uri(url)
runs = mlflow.search_runs(experiment_names=["lyceum-" + model], output_format="list")
table = pyarrow.parquet.read_table(export)
print(json.dumps({
    "runs": [{"status": run.info.status, **run.data.to_dictionary()} for run in runs],
    "parameters": mlflow.artifacts.load_dict(runs[0].info.artifact_uri + "/parameters.json"),
    "rows": table.num_rows,
    "students": len(table["student"].unique()),
    "columns": [f"{field.name} {field.type}" for field in table.schema],
}))
`;

export async function prove({ print }: ProofOptions): Promise<void> {
  const { mlflow } = findPrograms(["mlflow"]);
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-mlflow-"));
  cleanUp.defer(() => rm(folder, { recursive: true }));
  const [port = 0] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const data = join(folder, "data");
  await createSchool(data);
  const school = cleanUp.use(await openSchoolWith(data, { "mlflow-url": url }));
  const down = await school.deliveryWhen(({ problem }) => problem !== null);
  print(`MLflow is down: ${down.waitingCount} waiting, "${down.problem}"`);

  const env = {
    ...process.env,
    MLFLOW_DISABLE_TELEMETRY: "true",
    MLFLOW_SERVER_ENABLE_JOB_EXECUTION: "false",
  };
  const server = startChildServer({
    name: "MLflow",
    command: [
      mlflow,
      "server",
      "--port",
      `${port}`,
      "--workers",
      "1",
      "--backend-store-uri",
      "sqlite:///runs.db",
    ],
    logFile: join(folder, "mlflow.log"),
    spawnOptions: { cwd: folder, env },
    isReady: () => answers(`${url}/health`),
  });
  // Its web server is a child process of its own.
  cleanUp.defer(() => void process.kill(-server.pid, "SIGKILL"));
  await server.ready();
  await school.deliveryWhen(({ waitingCount }) => waitingCount === 0);

  const { models } = await school.call<{ models: PredictionModel[] }>(
    "rowan",
    "predictions.listPredictionModels",
    {},
  );
  const { model, versions } = present(
    models.find(({ comparison }) => comparison !== null),
    "a model in shadow",
  );
  const { versionId, auc, dataHash } = present(versions[0], "its version");
  await school.call("rowan", "predictions.approveVersion", { versionId });
  await school.deliveryWhen(({ waitingCount }) => waitingCount === 0);

  const request = { model, kind: "research", purpose: "A proof" };
  const { exportId } = await school.call<{ exportId: string }>(
    "rowan",
    "predictions.exportFeatures",
    request,
  );
  const made = await eventually(async () => {
    type Export = { exportId: string; state: string; rowCount: number; studentCount: number };
    const { exports } = await school.call<{ exports: Export[] }>(
      "rowan",
      "predictions.listFeatureExports",
      {},
    );
    return exports.find((each) => each.exportId === exportId && each.state !== "working");
  });
  const { sha256 } = await school.call<{ sha256: string }>("rowan", "predictions.downloadFeatures", {
    exportId,
  });
  const file = await school.kernel.services.blobs.localPath(sha256);

  const python = join(dirname(mlflow), "python");
  const { stdout } = await promisify(execFile)(python, ["-c", readBack, url, model, file], {
    cwd: folder,
    env,
  });
  const { runs, parameters, rows, students, columns } = JSON.parse(stdout);
  assert.equal(runs.length, versions.length, "sending a run again doesn't copy it");
  const [{ status, metrics, params, tags }] = runs;
  assert.deepEqual(
    [status, metrics.auc, params.data_hash, tags["lyceum.status"]],
    ["FINISHED", auc, dataHash, "active"],
  );
  print(
    `MLflow has the run: ${JSON.stringify(metrics)}, and parameters.json with ${Object.keys(parameters)}`,
  );
  assert.deepEqual([rows, students], [made.rowCount, made.studentCount]);
  print(`pyarrow reads ${rows} rows of ${students} students: ${columns.join(", ")}`);
}
