import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { test } from "node:test";
import { openRunner } from "#app/open-runner.ts";
import { readConfig } from "#app/settings/config.ts";
import { present } from "#base/assert.ts";
import { Unavailable } from "#engines/errors.ts";
import { startRunnerServer } from "#engines/sandbox/remote/server.ts";
import { scriptedRunner } from "./fixtures.ts";

test("the operator's log says why a build or the runner has failed", async (t) => {
  const token = "t".repeat(32);
  const server = await startRunnerServer(
    {
      ...scriptedRunner,
      build: async () => ({ isBuilt: false, log: `${"Downloading\n".repeat(100)}No space left on device\n` }),
      runAutograder: () => Promise.reject(new Unavailable("podman isn't installed.")),
    },
    { host: "127.0.0.1", port: 0, token, tls: null, onBug: assert.ifError },
  );
  t.after(server.close);
  const environment = { LYCEUM_RUNNER_URL: `http://127.0.0.1:${server.port}`, LYCEUM_RUNNER_TOKEN: token };
  const { config } = readConfig({ flags: {}, environment, file: null });
  const lines: string[] = [];
  const runner = present(
    openRunner(config, (...line) => void lines.push(JSON.stringify(line))),
    "it has an address",
  );
  const { signal } = new AbortController();
  const source = Buffer.from("setup");
  const autograder = { digest: hash("sha256", source), source };
  await runner.build(autograder, signal);
  const order = { autograder, files: source, metadata: "{}", seconds: 5, mebibytes: 128 };
  await assert.rejects(runner.runAutograder(order, signal), Unavailable);
  assert.match(
    lines.join("\n"),
    /^.*couldn't be built.*No space left on device.*\n.*runner failed.*podman isn't installed.*$/,
  );
});
