/** Models in a file, on a tutoring server, and found on the machine. */
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { after } from "node:test";
import { z } from "zod";
import { ManualClock } from "#base/clock.ts";
import { pauseMs } from "./breaker.ts";
import { chatModel } from "./chat-model.ts";
import { idleMs } from "./gguf/adapter.ts";
import { localHost, type ModelHost } from "./host.ts";
import { createModels } from "./models.ts";
import type { OpenAiServer } from "./openai.ts";
import type { ChatRequest } from "./port.ts";
import { remoteHost } from "./remote/client.ts";
import { startTutoringServer } from "./remote/server.ts";
import { startModelServer } from "./testing/model-server.ts";
import { tinyModel } from "./testing/tiny-model.ts";

const clock = new ManualClock();
const server = await startModelServer();
after(() => server.close());
const { signal } = new AbortController();
const request: ChatRequest = {
  system: "Be brief.",
  messages: [{ role: "user", text: "Hi" }],
  tokensMax: 40,
  signal,
};
const schema = z.object({ color: z.enum(["red", "blue"]).nullable() });

function modelOn(host: ModelHost, target: OpenAiServer | null = null) {
  return chatModel(createModels(host, { clock }).chat(target, 1_000), {
    name: "test",
    seesImages: true,
  });
}

test("a GGUF file streams and follows a schema, and its failures stay in its process", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-gguf-"));
  const modelFile = join(folder, "tiny.gguf");
  const host = localHost({ clock, modelFile });
  t.after(() => host.close().then(() => rm(folder, { recursive: true })));
  await writeFile(modelFile, "This is not a model.");
  await assert.rejects(modelOn(host).text(request), { kind: "down", detail: /GGUF/ });

  await writeFile(modelFile, tinyModel());
  const model = modelOn(host);
  for await (const piece of model.stream({ ...request, tokensMax: 1_000 })) if (piece.type === "text") break;
  const [pieces, object] = await Promise.all([
    Array.fromAsync(model.stream(request)),
    model.object({ ...request, schema }),
  ]);
  assert.partialDeepStrictEqual(pieces.at(-1), { type: "end", isTruncated: true });
  assert.deepEqual(Object.keys(object), ["color"]);
  await assert.rejects(model.object({ ...request, system: "long ".repeat(2_100), schema }), {
    kind: "rejected",
    detail: /too long/,
  });

  const unfinished = host.complete(
    null,
    { system: "", messages: request.messages, tokensMax: 100_000 },
    signal,
  );
  await unfinished.next();
  clock.advance(idleMs);
  await assert.rejects(Array.fromAsync(unfinished), { kind: "down", detail: /SIGKILL/ });
});

test("a tutoring server", async (t) => {
  const token = "t".repeat(32);
  const ports = { [new URL(server.url).port]: "Ollama", 2: "vLLM" };
  const start = (port: number) =>
    startTutoringServer(localHost({ clock, modelUrl: server.url, ports }), {
      host: "127.0.0.1",
      port,
      token,
      tls: null,
    });
  let tutor = await start(0);
  const url = `http://127.0.0.1:${tutor.port}`;
  const [host, stranger] = [remoteHost({ url, token }), remoteHost({ url, token: "guess" })];
  t.after(() => Promise.all([host.close(), stranger.close(), tutor.close()]));

  await t.test("refuses a wrong token", async () => {
    await assert.rejects(modelOn(stranger).text(request), { kind: "unauthorized" });
    assert.equal(await stranger.find(signal), null);
    assert.equal(server.requests.length, 0);
  });

  await t.test("finds the servers on its machine", async () => {
    const found = await host.find(signal);
    assert.deepEqual(
      found?.map((each) => [each.program, each.url, each.models]),
      [["Ollama", server.url, ["test-model"]]],
    );
  });

  await t.test("sends a model exactly what the school would", async () => {
    server.reply = () => ({ json: { color: "red" } });
    const messages = [
      { role: "user", text: "Look", images: [{ mediaType: "image/png", base64: "AAAA" }] },
      { role: "assistant", text: "", toolCalls: [{ id: "1", name: "zoom", input: "{}" }] },
      { role: "tool", text: "done", callId: "1" },
    ] as const;
    const tools = [{ name: "zoom", description: "Zooms in.", input: { type: "object" } }];
    for (const each of [localHost({ clock }), host])
      await modelOn(each, { url: server.url, model: "m", key: "k" }).object({
        ...request,
        messages,
        tools,
        schema,
      });
    const [direct, remote] = server.requests.map(({ body, headers }) => [body, headers.authorization]);
    assert.deepEqual(remote, direct);
  });

  await t.test("passes on failures, and stops the model when the reader leaves", async () => {
    server.reply = () => ({ status: 429 });
    await assert.rejects(modelOn(host).text(request), { kind: "rate_limited" });
    server.reply = () => ({ text: "It", end: "hang" });
    for await (const piece of modelOn(host).stream(request)) if (piece.type === "text") break;
    await server.requests.at(-1)?.closed;
  });

  await t.test("can stop in the middle of an answer, and is used again when it's back", async () => {
    const model = modelOn(host);
    const pieces = model.stream(request);
    await pieces.next();
    await tutor.close();
    await assert.rejects(pieces.next(), { kind: "down" });
    tutor = await start(tutor.port);
    server.reply = () => "Back.";
    clock.advance(pauseMs);
    assert.equal(await model.text(request), "Back.");
  });
});
