import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { openSetupProxy } from "./setup-proxy.ts";

test("the proxy only reaches allowed addresses, and survives what either end sends", async (t) => {
  const remote = createServer((socket) =>
    socket
      .on("error", () => {})
      .once("data", (data) =>
        socket.end(
          `HTTP/1.1 ${data.includes("/odd") ? "000" : 200} OK\r\nTrailer: x\r\nContent-Length: 0\r\n\r\n`,
        ),
      ),
  );
  await once(remote.listen(0, "127.0.0.1"), "listening");
  t.after(() => void remote.close());
  const { port } = remote.address() as AddressInfo;
  await using proxy = await openSetupProxy((address) => address === "127.0.0.1");
  async function statusOf(start: string): Promise<string> {
    const socket = connect(join(proxy.folder, "proxy"));
    socket.write(`${start} HTTP/1.1\r\nHost: any\r\nTrailer: x\r\n\r\n`);
    const [data] = await Promise.race([once(socket, "data"), once(socket, "close")]);
    socket.destroy();
    return String(data).split(" ")[1] ?? "closed";
  }
  const statuses = [];
  for (const host of ["127.0.0.1", "127.0.0.2"])
    for (const start of [
      `GET http://${host}:${port}/`,
      `GET http://${host}:${port}/odd`,
      `CONNECT ${host}:${port}`,
    ])
      statuses.push(await statusOf(start));
  assert.deepEqual(statuses, ["200", "closed", "200", "403", "403", "403"]);
});

test("a slow client gets the whole download, although the server has already closed the connection", async (t) => {
  const download = Buffer.alloc(500_000, "#");
  const remote = createServer((socket) =>
    socket.once("data", () => socket.write("HTTP/1.1 200 OK\r\n\r\n", () => socket.end(download))),
  );
  await once(remote.listen(0, "127.0.0.1"), "listening");
  t.after(() => void remote.close());
  const host = `127.0.0.1:${(remote.address() as AddressInfo).port}`;
  await using proxy = await openSetupProxy(() => true);
  async function bytesOf(request: string): Promise<number> {
    const socket = connect(join(proxy.folder, "proxy"));
    socket.write(request);
    let received = "";
    for await (const chunk of socket) {
      received += chunk;
      await sleep(5);
    }
    return received.length - received.indexOf("#");
  }
  const requests = [`CONNECT ${host} HTTP/1.1\r\n\r\nGET /`, `GET http://${host}/ HTTP/1.0\r\n\r\n`];
  // Whether the end is still in the proxy's buffer depends on timing, so each kind of request is made several times.
  const sizes = await Promise.all(requests.flatMap((request) => Array(8).fill(request)).map(bytesOf));
  assert.deepEqual(new Set(sizes), new Set([download.length]));
});
