/** `lyceum language-models pull` and `test` on real nodes, and the model in a node's settings. */
import assert from "node:assert/strict";
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { tinyModel } from "#engines/language-models/testing/tiny-model.ts";
import { startHubMirror } from "#engines/model-files/testing/hub-mirror.ts";
import type { OutputOf } from "../client-types.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { runInScript } from "../testing/run-cli.ts";
import { openTestCluster, type TestCluster } from "../testing/test-cluster.ts";
import { eventually } from "../testing/two-processes.ts";

function lyceum(cluster: TestCluster, ...words: string[]) {
  const server = String(cluster.members[0]?.addresses.http.url);
  const environment = { HOME: cluster.folder, LYCEUM_URL: server, LYCEUM_TOKEN: cluster.adminToken() };
  return runInScript(["language-models", ...words], environment, "");
}

test("a model is pulled and tested, reaches a node that joins later, and is deleted everywhere", async (t) => {
  const hub = await startHubMirror();
  await hub.add("maker/tiny/tiny.gguf", tinyModel());
  const cluster = await openTestCluster({ environment: { HF_ENDPOINT: hub.url } });
  t.after(() => cluster.close().then(hub.close));
  assert.match(
    (await lyceum(cluster, "pull")).out,
    /^phi-3-mini.*\n {2}Phi-3 mini by Microsoft, MIT license/m,
  );

  hub.faults.push("corrupt");
  const damaged = await lyceum(cluster, "pull", "maker/tiny/tiny.gguf");
  assert.notEqual(damaged.status, 0);
  assert.match(damaged.err, /checksum is wrong/);
  const { status, out, err } = await lyceum(cluster, "pull", "maker/tiny/tiny.gguf");
  assert.equal(status, 0, err);
  assert.match(out, /^ {2}off {2}Explain answers +Not good enough/m);

  await cluster.add("later");
  const counts = async (pattern: RegExp) => {
    const folders = cluster.members.map(({ config }) => readdir(dataPathsOf(config).models).catch(() => []));
    return (await Promise.all(folders))
      .map((names) => names.filter((name) => pattern.test(name)).length)
      .join();
  };
  await eventually(async () => (await counts(/\.gguf$/)) === "1,1");
  await lyceum(cluster, "delete-model", "--name", "maker/tiny/tiny.gguf");
  await eventually(async () => (await counts(/./)) === "0,0");
});

test("the model in the settings is tested without being asked, and again when its file is replaced", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-model-"));
  const file = join(folder, "own.gguf");
  await writeFile(file, tinyModel());
  const cluster = await openTestCluster({ environment: { LYCEUM_MODEL_FILE: file } });
  t.after(() => cluster.close().then(() => rm(folder, { recursive: true })));
  const reach = (state: string) =>
    eventually(async () => {
      await cluster.members[0]?.node.kernel.settle();
      const report = (await cluster.admin()(
        "language-models.getTest",
        {},
      )) as OutputOf<"language-models.getTest">;
      return report.state === state ? report : null;
    });
  assert.equal((await reach("done")).trials[0]?.outcome, "failed");
  await writeFile(file, "Not a model.");
  assert.equal((await reach("paused")).trials[0]?.outcome, null);
  assert.match((await lyceum(cluster, "test")).err, /The test is paused.*GGUF/);
});
