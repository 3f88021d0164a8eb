import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";

test("a file or a folder bucket's stream that no one closes doesn't end the process when it's collected", () => {
  const program = `
    import { setTimeout as sleep } from "node:timers/promises";
    import { nodeFiles } from ${JSON.stringify(import.meta.resolve("./file-port.ts"))};
    import { folderBucket } from ${JSON.stringify(import.meta.resolve("../bucket/folder.ts"))};
    await nodeFiles.open(process.execPath, "read").then(() => {});
    await folderBucket("").get(process.execPath).then(() => {});
    for (let round = 0; round < 3; round++) await sleep(10).then(() => gc());
    await sleep(10);`;
  const words = ["--expose-gc", "--input-type=module", "--eval", program];
  const { status, stderr } = spawnSync(process.execPath, words, { encoding: "utf8" });
  assert.equal(status, 0, stderr);
});
