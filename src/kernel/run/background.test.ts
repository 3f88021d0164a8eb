import assert from "node:assert/strict";
import { test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { NotLeader } from "#engines/errors.ts";
import { clusterWork } from "./background.ts";

type Dependencies = Parameters<typeof clusterWork>[0];

const starting = (refusal: Error) =>
  clusterWork({
    dependencies: {
      store: { write: () => Promise.reject(refusal) },
      slices: [{ subscribers: [{ name: "mails.send", where: "once", events: [] }] }],
      clock: new ManualClock(),
      random: seededRandom(1),
      log: () => {},
    },
    services: {},
    leadership: { isLeader: true, onChange: () => () => {} },
    restoredCopy: {},
  } as unknown as Dependencies);

test("a node starts even if another one takes over the leadership meanwhile", async () => {
  await starting(new NotLeader("b"));
  await assert.rejects(starting(new Error("a bug")), /a bug/);
});
