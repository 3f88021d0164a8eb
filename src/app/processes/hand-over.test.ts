import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { test } from "node:test";
import { handOverConnections } from "./hand-over.ts";

test("connections that wait for a helper are cut when it dies", async (t) => {
  // It never acknowledges a socket, like a helper that hangs.
  const hanging = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)";
  const child = spawn(process.execPath, ["-e", hanging], { stdio: ["ignore", "ignore", "ignore", "ipc"] });
  const server = createServer().listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const count = 4;
  let accepted = 0;
  handOverConnections(server, "http", () => {
    if (++accepted === count) setImmediate(() => child.kill("SIGKILL"));
    return child;
  });
  const { port } = server.address() as AddressInfo;
  await Promise.all(Array.from({ length: count }, () => once(connect(port, "127.0.0.1").resume(), "close")));
});
