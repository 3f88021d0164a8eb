/** A process with many sockets to one server. The client is the same for both sides. */
import { once } from "node:events";
import { WebSocket } from "ws";

export interface CrowdOptions {
  readonly url: string;
  readonly count: number;
  /** Null for Socket.IO. */
  readonly lyceum: { readonly tokens: readonly string[]; readonly topic: string } | null;
}

const handshakesAtOnce = 64;

process.on("disconnect", () => process.exit());
process.send?.("started");
const [{ url, count, lyceum }] = (await once(process, "message")) as [CrowdOptions];
const arrivals: number[] = [];

/** Reports the times once everyone has the message. All processes of a machine share this clock. */
function arrived(): void {
  if (arrivals.push(Number(process.hrtime.bigint()) / 1e6) === count) process.send?.(arrivals.splice(0));
}

function connect(place: number, onReady: () => void): void {
  const socket =
    lyceum === null
      ? new WebSocket(`${url}/socket.io/?EIO=4&transport=websocket`)
      : new WebSocket(`${url}/api/v1/live`, {
          headers: { authorization: `Bearer ${lyceum.tokens[place % lyceum.tokens.length]}` },
        });
  socket.on("open", () =>
    socket.send(lyceum === null ? "40" : JSON.stringify({ listen: [{ topic: lyceum.topic }] })),
  );
  socket.on("message", (data) => {
    const text = String(data);
    if (text.includes('"type":"message"')) arrived();
    else if (text.startsWith("40") || text.includes('"type":"listening"')) onReady();
    else if (text === "2") socket.send("3");
    else if (/"type":"(refused|end)"/.test(text)) throw new Error(text);
  });
  socket.on("close", () => {
    throw new Error("the server closed a socket");
  });
}

let opened = 0;
await Promise.all(
  Array.from({ length: handshakesAtOnce }, async () => {
    while (opened < count) await new Promise<void>((resolve) => connect(opened++, resolve));
  }),
);
process.send?.("connected");
