import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { test } from "node:test";
import { openPool, withClient } from "./connections.ts";
import { isConnectionLoss } from "./failures.ts";

/** A message of PostgreSQL's wire protocol: its type, its length and a short body. */
const message = (type: string, body: string) => `${type}\0\0\0${String.fromCharCode(body.length + 4)}${body}`;

test("a connection that is terminated just as it opens fails its caller, not the process", async (t) => {
  // A real server can't be made to send "ready" and the error in one packet.
  const packet =
    message("R", "\0\0\0\0") + message("Z", "I") + message("E", "SFATAL\0C57P01\0Mterminated\0\0");
  const server = createServer((socket) => socket.once("data", () => socket.end(packet)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `postgres://lyceum@127.0.0.1:${(server.address() as AddressInfo).port}/school`;
  const pool = openPool({ url, max: 1, connectMsMax: 30_000, onIdleError: () => {} });
  t.after(() => Promise.all([pool.end(), server.close()]));

  await assert.rejects(
    withClient(pool, (client) => client.query("select 1")),
    isConnectionLoss,
  );
  assert.equal(pool.totalCount, 0);
});
