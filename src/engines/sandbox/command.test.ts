/** How much a command may print. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { runCommand } from "./command.ts";
import { outputBytesMax } from "./port.ts";

const run = (script: string) => runCommand(["sh", "-c", script]);

test("long debugging output on standard error doesn't stop a program, and its end is kept", async () => {
  const { ending, stdout, stderr } = await run("head -c 2000000 /dev/zero >&2; echo last >&2; echo 3");
  assert.deepEqual([ending, stdout, stderr.length], ["exited", "3\n", outputBytesMax]);
  assert.ok(stderr.endsWith("last\n"));
});

test("a program that prints without end is stopped, on either stream", async () => {
  assert.equal((await run("exec yes")).ending, "output");
  assert.equal((await run("exec yes >&2")).ending, "output");
});
