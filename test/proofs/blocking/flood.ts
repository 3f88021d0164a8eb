/**
 * One student sends many calls that each block for the longest time allowed, once for each of the `costlyCalls`.
 * Meanwhile, a classmate keeps saving. Their wait is counted in the student's calls, so that other programs don't change it.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { streamsPerCallerMax } from "#kernel/streams/open-streams.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { callCostly, costlyCalls, costlySlice } from "../../all-slices/work/costly-slice.ts";
import type { ProofOptions } from "../run.ts";
import { cpuMs } from "./school.ts";

const callCount = 16;
/** What a caller can do before their first pause, and what has started by then. */
const callsAheadMax = 5;

/** Throws if the classmate waits behind more than a few of them. */
export async function proveFloods(costMs: number, print: ProofOptions["print"]): Promise<void> {
  const clock = Object.assign(new ManualClock(), { threadCpuMs: cpuMs });
  let spentMs = 0;
  const slice = costlySlice((cost) => {
    for (const end = cpuMs() + cost; cpuMs() < end;);
    spentMs += cost;
  });
  const school = await openTestKernel({ slices: [slice], clock });
  const ticking = setInterval(() => clock.advance(20), 20);
  try {
    for (const name of costlyCalls) {
      let [left, ahead] = [callCount, 0];
      const send = () => callCostly(school.kernel, name, name, { cost: costMs }).finally(() => left--);
      const flood = Promise.allSettled(Array.from({ length: callCount }, send));
      let before = spentMs;
      while (left > 0) {
        await sleep(20);
        await callCostly(school.kernel, "classmate", "write", { cost: 0 });
        [ahead, before] = [Math.max(ahead, (spentMs - before) / costMs), spentMs];
      }
      for (const each of await flood)
        if (each.status === "rejected")
          assert(each.reason instanceof Refusal && each.reason.kind === "rate_limited", each.reason);
      print(`${name}: a classmate waited behind at most ${ahead} of ${callCount} costly calls`);
      assert(
        ahead <= (name === "stream" ? streamsPerCallerMax : callsAheadMax),
        `one student holds up the others (${name})`,
      );
    }
  } finally {
    clearInterval(ticking);
    await school.close();
  }
}
