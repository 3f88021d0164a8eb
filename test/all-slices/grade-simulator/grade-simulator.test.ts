import assert from "node:assert/strict";
import { test } from "node:test";
import { reportOf, simulate } from "./simulator.ts";

test("in a simulated term, every grade agrees with a calculation that was written from the guides", async () => {
  for await (const outcome of simulate(1, 1)) assert(outcome.disagreements.length === 0, reportOf(outcome));
});
