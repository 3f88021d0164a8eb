/** Finds free ports for processes that need a fixed port, also after a restart. */
import net from "node:net";

/** Each process starts its search at another port, so that two runs don't collide. Browsers and `fetch` refuse 10080. */
let next = 10_100 + ((process.pid * 37) % 20_000);

/**
 * Finds `count` free ports on this machine, below those that the system assigns. Never returns one twice, so a stopped
 * node finds its own port free again.
 */
export async function freePorts(count: number): Promise<number[]> {
  const found: number[] = [];
  for (; found.length < count; next++) if (await isFree(next)) found.push(next);
  return found;
}

/** Whether a server could listen on this port now. */
export function isFree(port: number): Promise<boolean> {
  const server = net.createServer();
  return new Promise((resolve) => {
    server.once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
