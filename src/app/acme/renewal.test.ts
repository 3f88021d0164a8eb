/** The authority's limits, in simulated time. `npm run prove -- https` has a real authority. */
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { type TestContext } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { selfSigned } from "../testing/self-signed.ts";
import { readAttempts } from "./attempts.ts";
import { keepRenewed, obtain, type Renewal } from "./renewal.ts";

async function setUp(t: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-renewal-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const clock = new ManualClock();
  const outside = { isReachable: true, refuses: false, orders: 0 };
  const renewal: Renewal = {
    names: ["school.example"],
    paths: { certificate: join(folder, "school.pem"), attempts: join(folder, "school.json") },
    clock,
    check: async () => assert.ok(outside.isReachable, "port closed"),
    async order() {
      outside.orders += 1;
      assert.ok(!outside.refuses, "refused");
      const { cert, key } = await selfSigned(clock.now(), 89);
      return `${cert}\n${key}`;
    },
  };
  return { clock, outside, renewal };
}

test("a server that restarts every minute orders four times in an hour, and never with a closed port", async (t) => {
  const { clock, outside, renewal } = await setUp(t);
  const restartForAnHour = async (message: RegExp) => {
    for (let minute = 0; minute < 60; minute += 1, clock.advance(minuteMs))
      await assert.rejects(obtain(renewal), message);
  };
  Object.assign(outside, { isReachable: false, refuses: true });
  await restartForAnHour(/port closed/);
  assert.equal(outside.orders, 0);
  outside.isReachable = true;
  await restartForAnHour(/refused/);
  assert.equal(outside.orders, 4);
});

test("renewal begins with a third of the time left, and a failure is reported until it has passed", async (t) => {
  const { clock, outside, renewal } = await setUp(t);
  const { certificate, attempts } = renewal.paths;
  await obtain(renewal);
  const first = await readFile(certificate, "utf8");
  const happened: string[] = [];
  let resting = Promise.withResolvers<void>();
  const after = clock.after.bind(clock);
  t.mock.method(clock, "after", (delayMs: number, action: () => void) => {
    resting.resolve();
    return after(delayMs, action);
  });
  const skip = async (durationMs: number) => {
    resting = Promise.withResolvers();
    clock.skipTo(clock.now() + durationMs);
    await resting.promise;
  };
  const use = async () => void happened.push("used");
  t.after(keepRenewed(renewal, use, (level) => void happened.push(level)));
  await resting.promise;

  await skip(58 * dayMs);
  assert.equal(outside.orders, 1);
  outside.refuses = true;
  await skip(dayMs);
  assert.equal((await readAttempts(attempts))?.problem, "refused");
  assert.equal(await readFile(certificate, "utf8"), first);
  outside.refuses = false;
  await skip(minuteMs);
  assert.notEqual(await readFile(certificate, "utf8"), first);
  assert.equal(await readAttempts(attempts), null);
  await writeFile(certificate, (await selfSigned(clock.now(), 89, "other.example")).cert);
  await skip(10 * minuteMs);
  assert.deepEqual(happened, ["error", "used", "used"]);
});

test("a timer that fires a millisecond early doesn't put off the renewal", async (t) => {
  const { clock, renewal } = await setUp(t);
  await obtain(renewal);
  const { validFrom, validTo } = new X509Certificate(await readFile(renewal.paths.certificate));
  const dueAt = Date.parse(validTo) - (Date.parse(validTo) - Date.parse(validFrom)) / 3;
  // Each look at the clock takes a millisecond.
  let now = dueAt - 1;
  t.mock.method(clock, "now", () => now++);
  const { promise: delayMs, resolve } = Promise.withResolvers<number>();
  t.mock.method(clock, "after", resolve);
  t.after(
    keepRenewed(
      renewal,
      async () => {},
      () => {},
    ),
  );
  assert.equal(await delayMs, 1);
});
