import assert from "node:assert/strict";
import { test } from "node:test";
import { Unavailable } from "../errors.ts";
import type { Container } from "./engine.ts";
import { timed } from "./timed.ts";

const line = (file: string, state: string, ticks: number) =>
  `/proc/${file}/stat ${state} 0 1 1 0 -1 4194560 9 0 0 0 ${ticks} 0 0 0 20`;

/** The clock runs out, and the container then has these processes. */
async function endingWith(...lines: string[]) {
  const stdout = [line("1", "S", 0), ...lines].join("\n");
  const answers = [
    { ending: "time", status: 137, stdout: "", stderr: "" },
    { ending: "exited", status: 0, stdout, stderr: "" },
  ] as const;
  let at = 0;
  const container: Pick<Container, "run"> = { run: async () => answers[at++] ?? assert.fail() };
  return (await timed(container, "true", { seconds: 2 })).ending;
}

test("when the clock runs out, code only fails if it has had its CPU time or is waiting", async () => {
  assert.equal(await endingWith(line("5", "S", 0), line("6", "S", 3)), "time");
  assert.equal(await endingWith(line("5", "R", 150), line("6", "R", 150)), "time");
  await assert.rejects(endingWith(line("5", "R", 150)), Unavailable);
  await assert.rejects(endingWith(line("5", "S", 150), line("5/task/7", "R", 140)), Unavailable);
  await assert.rejects(endingWith(), Unavailable);
});

test("a run whose output may be incomplete is repeated", async () => {
  const run = async () => ({ ending: "exited", status: 0, stdout: "", stderr: "" }) as const;
  await assert.rejects(timed({ run }, "true", { seconds: 2 }), /lost a run's output/);
});

test("an endless loop has run out of time, not of memory, even if the kernel counts its time too fast", async () => {
  const run: Container["run"] = async (_script, options) => {
    const usedSeconds = 0.75 * Number(options?.args?.[0]);
    return { ending: "exited", status: 137, stdout: "", stderr: `\n0m0s 0m0s\n0m${usedSeconds}s 0m0s\n` };
  };
  assert.equal((await timed({ run }, "true", { seconds: 5 })).ending, "time");
});
