import assert from "node:assert/strict";
import { test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { Refusal, Unavailable } from "#kernel/declare/errors.ts";
import { groupingRefusals, logFailure } from "./failure-log.ts";

test("under overload, every id is logged in few lines, but a client over its limit can't fill the log", () => {
  const clock = new ManualClock(0);
  const lines: unknown[] = [];
  const log = groupingRefusals((_level, _message, facts) => void lines.push(facts?.requestId), clock);
  const fail = (requestId: string, error: Error) => logFailure(log, { requestId, path: "/a" }, error);
  const tooMany = new Refusal("rate_limited", "Too many.");
  const ids = Array.from({ length: 1_000 }, (_, index) => `request-${index}`);
  for (const id of ids) fail(id, new Unavailable("Busy.", { retryAfterMs: 1 }));
  fail("flood", tooMany);
  fail("bug", new Error("A bug."));
  assert.equal(lines.pop(), "bug");
  clock.advance(1_000);
  fail("later", tooMany);
  assert.deepEqual(lines.flat(), [...ids, "later"]);
  assert(lines.length < 50);
});
