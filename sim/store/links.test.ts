import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { Unavailable } from "#engines/errors.ts";
import { Chance } from "../chance.ts";
import { fairWeather, Network } from "../network.ts";
import { VirtualTime } from "../virtual-time.ts";
import { Links } from "./links.ts";
import { Life, quiet } from "./node-clock.ts";

// Otherwise the sender waits forever, and the simulator blames the store, as it once did with seed 100035.
test("the sender of a snapshot learns that its receiver died while installing it", async () => {
  const [time, chance] = [new VirtualTime(), new Chance(1)];
  const network = new Network(time, chance, fairWeather);
  const ignore = () => {};
  let isAlive = true;
  const open = (id: string): Links =>
    new Links({
      id,
      life: new Life(time),
      chance,
      network,
      snapshotMs: 10,
      linksOf: () => (isAlive ? receiver : null),
      onSent: ignore,
      onReceived: ignore,
      onBroken: ignore,
      onSnapshot: ignore,
      onDelivery: ignore,
      acknowledgesUnsaved: false,
    });
  const receiver = open("b");
  await receiver.start(
    {
      message: ignore,
      peerFacts: ignore,
      unreachable: ignore,
      snapshotOffset: async () => 0,
      receiveSnapshot() {
        isAlive = false;
        return new Promise(ignore);
      },
    },
    () => ({ schemaKnown: 0, version: "" }),
  );
  const snapshot = { index: 1, term: 1, configuration: { index: 0, members: [] } };
  const failures: unknown[] = [];
  open("a")
    .sendSnapshot(
      { type: "snapshot-offer", from: "a", to: "b", term: 1, snapshot },
      { id: snapshot, bytes: 0, sha256: "", read: () => Readable.from([]) },
    )
    .catch((error) => failures.push(error));
  while (time.step(1_000)) await quiet();
  assert.equal(isAlive, false);
  assert.ok(failures[0] instanceof Unavailable);
});
