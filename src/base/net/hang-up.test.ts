/** Closes connections whose other side no longer accepts anything, like a machine that has lost power. */
import { once } from "node:events";
import { connect, createServer, type ServerHttp2Session, type ServerHttp2Stream } from "node:http2";
import { type AddressInfo, connect as connectSocket, createServer as listen } from "node:net";
import test from "node:test";
import { hangUp, rememberSocket } from "./hang-up.ts";

/** More data than the connection's sockets can hold. */
const much = Buffer.alloc(32 * 1024 * 1024);

function frame(type: number, flags: number, stream: number, payload: readonly number[]): Buffer {
  return Buffer.from([0, 0, payload.length, type, flags, 0, 0, 0, stream, ...payload]);
}

/** Both the streams and the connection can send any amount. */
const greeting = Buffer.concat([
  frame(4, 0, 0, [0, 4, 0x7f, 0xff, 0xff, 0xff]),
  frame(8, 0, 0, [0x7f, 0, 0, 0]),
]);
/** A client's GET http://x/, ready to be answered. */
const question = Buffer.concat([
  Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"),
  greeting,
  frame(1, 5, 1, [0x82, 0x86, 0x84, 0x41, 1, 0x78]),
]);

test("a client's session closes although its server takes nothing", { timeout: 10_000 }, async (t) => {
  const stalled = Promise.withResolvers<void>();
  const server = listen((socket) => {
    t.after(() => socket.destroy());
    socket.on("error", () => {
      // The client hung up.
    });
    socket.write(greeting);
    socket.on("data", () => {
      if (socket.bytesRead < 1_000_000) return;
      socket.pause();
      stalled.resolve();
    });
  });
  t.after(() => server.close());
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  rememberSocket(session);
  const stream = session.request({ ":method": "POST" }, { endStream: false });
  stream.on("error", () => {
    // It is cancelled.
  });
  stream.write(much);
  await stalled.promise;
  hangUp(session);
  await once(session, "close");
});

test("a server closes although a client takes nothing", { timeout: 10_000 }, async (t) => {
  const server = createServer();
  server.on("session", rememberSocket);
  server.on("stream", (stream: ServerHttp2Stream) => {
    stream.on("error", () => {
      // It is cancelled.
    });
    stream.respond({ ":status": 200 });
    stream.write(much);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const client = connectSocket((server.address() as AddressInfo).port, "127.0.0.1");
  t.after(() => client.destroy());
  client.write(question);
  const [session] = (await once(server, "session")) as [ServerHttp2Session];
  await once(client, "data");
  client.pause();
  const closed = new Promise((resolve) => server.close(resolve));
  session.close();
  hangUp(session);
  await closed;
});
