import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import fastify from "fastify";
import { takeRequestsInTurn } from "./pipelining.ts";

test("a request that waits for its turn keeps its own context, and with it its trace", async () => {
  const context = new AsyncLocalStorage<string>();
  await using app = fastify();
  app.addHook("onRequest", ({ url }, _reply, done) => context.run(url, done));
  takeRequestsInTurn(app);
  app.get("/*", async () => `<${context.getStore()}>`);
  const { hostname, port } = new URL(await app.listen({ host: "127.0.0.1", port: 0 }));

  const socket = connect(Number(port), hostname);
  socket.write(
    "GET /one HTTP/1.1\r\nHost: a\r\n\r\nGET /two HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n",
  );
  assert.deepEqual((await text(socket)).match(/<[^>]*>/g), ["</one>", "</two>"]);
});
