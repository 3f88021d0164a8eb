/** What happens to commands that came in while the process couldn't run. `src/base/pauses.test.ts` tests how that is noticed. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { z } from "zod";
import { ManualClock } from "#base/clock.ts";
import { watchPauses } from "#base/pauses.ts";
import { operationFor } from "../declare/operation.ts";
import { anyone } from "../declare/policy.ts";
import { openTestKernel } from "../testing.ts";

class WatchedClock extends ManualClock {
  watchPauses() {
    return watchPauses(this);
  }
}

const operation = operationFor<Record<string, never>>();
const common = {
  summary: "Says when it arrived.",
  kind: "command",
  priority: "high",
  input: z.strictObject({}),
  output: z.object({ at: z.int() }),
  policy: anyone,
  handle: async ({ now }: { readonly now: number }) => ({ at: now }),
} as const;
const operations = [
  operation({ ...common, name: "work.submit", hasDeadline: true }),
  operation({ ...common, name: "work.start" }),
];
const slice = { name: "work", grpcService: "WorkService", summary: "Work.", operations };

test("a submission counts from the start of the pause, even as the first command, but the start of a quiz doesn't", async (t) => {
  const clock = new WatchedClock();
  const school = await openTestKernel({ clock, slices: [{ ...slice, migrations: [], tables: {} }] });
  t.after(school.close);
  const frozenAt = clock.now();
  clock.skipTo(frozenAt + 5_000);
  assert.deepEqual(await school.must(null, "work.submit", {}), { at: frozenAt });
  assert.deepEqual(await school.must(null, "work.start", {}), { at: frozenAt + 5_000 });
  const request = {
    operation: "work.submit",
    input: {},
    token: null,
    idempotencyKey: null,
    atLeast: null,
    requestId: "read",
    origin: { transport: "http", address: null, agent: null },
    receivedAt: frozenAt + 4_000,
  } as const;
  const { output } = await school.kernel.forHelpers.command({ request, system: null, upload: null });
  assert.deepEqual(output, { at: frozenAt + 4_000 }, "a helper process has its own pauses");
});
