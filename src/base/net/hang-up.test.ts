/** Closes connections whose other side no longer accepts anything, like a machine that has lost power. */
import { once } from "node:events";
import { connect, createServer, type ServerHttp2Session, type ServerHttp2Stream } from "node:http2";
import { type AddressInfo, connect as connectSocket, createServer as listen, type Socket } from "node:net";
import test, { type TestContext } from "node:test";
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

/** A client's session with a server that sends its greeting, and after that does only what `onData` does. */
async function sessionWithServer(t: TestContext, onData: (socket: Socket, data: Buffer) => void) {
  const server = listen((socket) => {
    t.after(() => socket.destroy());
    socket.on("error", () => {
      // The client hung up.
    });
    socket.write(greeting);
    socket.on("data", (data: Buffer) => onData(socket, data));
  });
  t.after(() => server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  rememberSocket(session);
  return session;
}

test("a client's session closes although its server takes nothing", { timeout: 10_000 }, async (t) => {
  const stalled = Promise.withResolvers<void>();
  const session = await sessionWithServer(t, (socket) => {
    if (socket.bytesRead < 1_000_000) return;
    socket.pause();
    stalled.resolve();
  });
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

test("hanging up after a reset doesn't crash while data is waiting", { timeout: 10_000 }, async (t) => {
  const internalError = frame(3, 0, 1, [0, 0, 0, 2]);
  const session = await sessionWithServer(t, (socket, data) => {
    if (data.includes("second")) socket.write(internalError);
  });
  const open = () =>
    session.request({ ":method": "POST" }, { endStream: false }).on("error", () => {
      // It is reset or cancelled.
    });
  const [first, second] = [open(), open()];
  first.on("close", () => {
    second.write("unsent");
    hangUp(session);
  });
  await once(session, "remoteSettings");
  second.write("second");
  await once(session, "close");
});
