import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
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
