import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { firstRequestMsMax, silentConnections } from "./silent-connections.ts";

test("a connection that never asks anything is closed, one that has asked stays", async (t) => {
  const clock = new ManualClock();
  const server = createServer();
  const silent = silentConnections(server, clock);
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => server.close());
  const open = async () => {
    const accepted = once(server, "connection");
    const client = connect((server.address() as AddressInfo).port, "127.0.0.1");
    t.after(() => client.destroy());
    return { client, served: (await accepted)[0] as Socket };
  };
  const [quiet, busy] = [await open(), await open()];
  silent.heard(busy.served);
  const closed = once(quiet.client, "close");
  clock.advance(firstRequestMsMax);
  await closed;
  assert.equal(busy.served.destroyed, false);
});
