/** The committed contract matches the code, is valid, and works with clients of the last release. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { buf, protoFolder, releasedImage, staleFiles } from "./write.ts";

function run(...words: readonly string[]): string {
  try {
    return execFileSync(process.execPath, [buf, ...words], {
      encoding: "utf8",
      stdio: ["ignore", "pipe", "pipe"],
    });
  } catch (error) {
    return String((error as { stdout?: string }).stdout) + String((error as { stderr?: string }).stderr);
  }
}

test("the generated files are up to date (if not, run npm run write)", async () => {
  assert.deepEqual(await staleFiles(), []);
});

test("buf finds nothing wrong with the .proto files", () => {
  assert.equal(run("lint", protoFolder), "");
});

test("clients built on the released contract can talk to this one", () => {
  assert.equal(run("breaking", protoFolder, "--against", releasedImage), "");
});
