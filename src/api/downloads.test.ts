/** Downloads that no one reads, through both transports. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import http2 from "node:http2";
import type { Socket } from "node:net";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { downloadsMax } from "#kernel/files/open-downloads.ts";
import { createGrpcTransport } from "./grpc/transport.ts";
import { idleMsMax } from "./http/server.ts";
import { openTestTransport } from "./http/test-transport.ts";

test("a person's open downloads are limited across both transports, and each frees its place when it ends", {
  timeout: 20_000,
}, async (t) => {
  const web = await openTestTransport();
  const { kernel, clock } = web.kernel;
  const transport = createGrpcTransport({
    kernel,
    clock,
    host: "127.0.0.1",
    port: 0,
    log: () => {},
    fieldNumbers: {},
  });
  const { port } = await transport.start();
  const clients: { destroy(): void }[] = [];
  t.after(async () => {
    for (const client of clients) client.destroy();
    await transport.close();
    await web.close();
  });
  const [ada, bob] = [await web.as("ada"), await web.as("bob")];
  // More than the buffers of a connection hold.
  const uploadId = await web.kernel.upload("person:ada", "a.txt", Buffer.alloc(12_000_000, "a"));
  const noteId = String((await web.post("/api/v1/notes/attach-file", { title: "a", uploadId }, ada)).body.id);
  const link = async (path: string, as = ada) =>
    String((await web.get(`/api/v1/notes/${path}`, { ...as, accept: "application/json" })).body.url);
  const [file, archive] = [await link(`get-note-file?id=${noteId}`), await link("download-notes")];

  const overHttp = async (path: string) => {
    const [response] = await once(get(web.url + path, { agent: false }), "response");
    clients.push(response);
    return (response as IncomingMessage).on("error", () => {});
  };
  const overGrpc = async (method: string, message = Buffer.alloc(0)) => {
    const session = http2.connect(`http://127.0.0.1:${port}`, { settings: { initialWindowSize: 256 } });
    clients.push(session);
    const stream = session.request({
      ":method": "POST",
      ":path": `/lyceum.v1.NotesService/${method}`,
      "content-type": "application/grpc",
      ...ada,
    });
    stream.on("error", () => {});
    const status = new Promise((resolve) =>
      stream.once("trailers", (trailers) => resolve(trailers["grpc-status"])),
    );
    await once(stream.end(Buffer.concat([Buffer.of(0, 0, 0, 0, message.length), message])), "response");
    return { stream, status };
  };
  const getFile = () =>
    overGrpc("GetNoteFile", Buffer.concat([Buffer.of(10, noteId.length), Buffer.from(noteId)]));
  const fileStatus = async () => (await web.get(file, { range: "bytes=0-0" })).status;
  const hasPlace = async () => {
    for (let tries = 0; tries < 200 && (await fileStatus()) === 429; tries++) await sleep(10);
    assert.equal(await fileStatus(), 206);
  };

  const accepted = once(web.transport.server, "connection");
  await overHttp(file);
  const [unread] = (await accepted) as [Socket];
  const calls = await Promise.all(Array.from({ length: downloadsMax.file - 1 }, getFile));
  const refused = await web.get(file);
  assert.deepEqual([refused.status, refused.body.code], [429, "rate_limited"]);
  assert.equal(refused.headers.get("content-disposition"), null);
  assert.equal(await (await getFile()).status, "8");

  present(calls[0], "a call").stream.close(http2.constants.NGHTTP2_CANCEL);
  await hasPlace();
  const paused = await overHttp(file);
  assert.equal(await fileStatus(), 429);
  await once(paused.resume(), "end");
  await hasPlace();
  await getFile();
  assert.equal(unread.timeout, idleMsMax);
  unread.setTimeout(1);
  await hasPlace();
  await getFile();
  present(calls[1], "a call").stream.session?.destroy();
  await hasPlace();

  await Promise.all(Array.from({ length: downloadsMax.archive - 1 }, () => overGrpc("DownloadNotes")));
  assert.equal((await overHttp(archive)).statusCode, 200);
  assert.equal((await overHttp(archive)).statusCode, 429);
  assert.equal((await overHttp(await link("download-notes", bob))).statusCode, 200);
});
