/** The way from a phone to the school: one address in front of any node, which can be cut or lose answers. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export interface Network extends AsyncDisposable {
  readonly url: string;
  /** Leads to the node at this address, or with null to nothing. */
  leadTo(nodeUrl: string | null): void;
  /** The next call to each of these paths reaches the school, but its answer is lost. */
  loseAnswers(paths: readonly string[]): void;
  /** Those of them that haven't been called yet. */
  readonly toLose: ReadonlySet<string>;
}

export async function openNetwork(nodeUrl: string): Promise<Network> {
  let target: URL | null = new URL(nodeUrl);
  const toLose = new Set<string>();
  const sockets = new Set<Socket>();
  const server = createServer((phone) => {
    if (target === null) return void phone.resetAndDestroy();
    const node = connect(Number(target.port), target.hostname);
    let isLosing = false;
    phone.on("data", (bytes: Buffer) => {
      isLosing ||= toLose.delete(/^POST (\S+)/.exec(bytes.toString("latin1", 0, 200))?.[1] ?? "");
    });
    phone.pipe(node);
    node.on("data", (bytes) => (isLosing ? phone.destroy() : phone.write(bytes)));
    node.on("close", () => phone.end()).on("error", () => {});
    phone.on("error", () => {});
    phone.on("close", () => {
      sockets.delete(phone);
      node.destroy();
    });
    sockets.add(phone);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  function leadTo(next: string | null) {
    target = next === null ? null : new URL(next);
    for (const socket of sockets) socket.destroy();
  }
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    leadTo,
    toLose,
    loseAnswers(paths) {
      for (const path of paths) toLose.add(path);
    },
    async [Symbol.asyncDispose]() {
      leadTo(null);
      await once(server.close(), "close");
    },
  };
}
