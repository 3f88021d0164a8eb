/** Models in a file, on a tutoring server, and found on the machine. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import test, { after } from "node:test";
import { setTimeout } from "node:timers/promises";
import { z } from "zod";
import { ManualClock } from "#base/clock.ts";
import { openModelFiles } from "../model-files/open.ts";
import { pauseMs } from "./breaker.ts";
import { chatModel } from "./chat-model.ts";
import { idleMs } from "./gguf/adapter.ts";
import { type ChatTarget, localHost, type ModelHost } from "./host.ts";
import { createModels } from "./models.ts";
import type { ChatRequest } from "./port.ts";
import { remoteHost } from "./remote/client.ts";
import { startTutoringServer } from "./remote/server.ts";
import { startModelServer } from "./testing/model-server.ts";
import { tinyAdapter, tinyModel } from "./testing/tiny-model.ts";

const clock = new ManualClock();
const server = await startModelServer();
after(() => server.close());
const folder = await mkdtemp(join(tmpdir(), "lyceum-gguf-"));
const files = openModelFiles({
  clock,
  folder: join(folder, "models"),
  sourceFolder: folder,
  diskReserveBytes: 0,
});
after(() => files.close().then(() => rm(folder, { recursive: true })));
const { signal } = new AbortController();
const request: ChatRequest = {
  system: "Be brief.",
  messages: [{ role: "user", text: "Hi" }],
  tokensMax: 40,
  signal,
};
const schema = z.object({ color: z.enum(["red", "blue"]).nullable() });

function modelOn(host: ModelHost, target: ChatTarget = null) {
  return chatModel(createModels(host, { clock, nodeFiles: files }).chat(target, 1_000), {
    name: "test",
    seesImages: true,
  });
}

test("a GGUF file streams and follows a schema, and its failures stay in its process", async (t) => {
  const modelFile = join(folder, "tiny.gguf");
  const host = localHost({ files, clock, modelFile });
  t.after(() => host.close());
  await writeFile(modelFile, "This is not a model.");
  await assert.rejects(modelOn(host).text(request), { kind: "down", detail: /GGUF/ });

  await writeFile(modelFile, tinyModel());
  const model = modelOn(host);
  for await (const chunk of model.stream({ ...request, tokensMax: 1_000 })) if (chunk.type === "text") break;
  const [chunks, object] = await Promise.all([
    Array.fromAsync(model.stream(request)),
    model.object({ ...request, schema }),
  ]);
  assert.partialDeepStrictEqual(chunks.at(-1), { type: "end", isTruncated: true });
  assert.deepEqual(Object.keys(object), ["color"]);
  const tokensRead = async (question: string) => {
    const messages = [{ role: "user", text: `${"The sources. ".repeat(20)}${question}` }] as const;
    const end = (await Array.fromAsync(model.stream({ ...request, messages }))).at(-1);
    return (end?.type === "end" && end.usage?.inputTokens) || Number.NaN;
  };
  const [first, second] = [await tokensRead("Why?"), await tokensRead("How?")];
  assert(second < first / 4, "a second call with the same beginning finds it in the cache");
  await assert.rejects(model.object({ ...request, system: "long ".repeat(2_100), schema }), {
    kind: "too_long",
  });

  const unfinished = host.complete(
    null,
    { system: "", messages: request.messages, tokensMax: 1_500 },
    signal,
  );
  await unfinished.next();
  clock.advance(idleMs);
  await assert.rejects(Array.fromAsync(unfinished), { kind: "down", detail: /SIGKILL/ });
});

test("a tutoring server", async (t) => {
  const token = "t".repeat(32);
  const ports = { [new URL(server.url).port]: "Ollama", 2: "vLLM" };
  const local = localHost({ files, clock, modelUrl: server.url, ports });
  const start = (port: number) =>
    startTutoringServer(local, {
      host: "127.0.0.1",
      port,
      token,
      tls: null,
    });
  let tutor = await start(0);
  const url = `http://127.0.0.1:${tutor.port}`;
  const [host, stranger] = [remoteHost({ url, token }), remoteHost({ url, token: "guess" })];
  t.after(() => Promise.all([host.close(), stranger.close(), tutor.close(), local.close()]));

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
    for (const each of [localHost({ files, clock }), host])
      await modelOn(each, { url: server.url, model: "m", key: "k" }).object({
        ...request,
        messages,
        tools,
        schema,
      });
    const [direct, remote] = server.requests.map(({ body, headers }) => [body, headers.authorization]);
    assert.deepEqual(remote, direct);
  });

  await t.test("gets a model file and an adapter, runs them, and deletes them", async () => {
    await writeFile(join(folder, "own.gguf"), tinyModel());
    const file = { ...(await host.files.resolve({ repository: "", fileName: "own.gguf" })), requestedAt: 1 };
    await assert.rejects(
      host.files.resolve({ repository: "", fileName: "x.gguf" }),
      /isn't in the model folder/,
    );
    const answer = (adapter: string | null) =>
      modelOn(host, { file: file.sha256, adapter }).text({ ...request, mayBeCut: true });
    await assert.rejects(answer(null), { kind: "down", detail: /still downloading/ });
    while (!(await host.files.sync([file]))[0]?.isReady) await setTimeout(2);
    const put = async (bytes: Buffer) => {
      const sha256 = hash("sha256", bytes);
      await host.files.put({ sha256, bytes: bytes.length }, Readable.from([bytes]));
      return sha256;
    };
    assert.notEqual(await answer(await put(tinyAdapter())), await answer(null));
    await assert.rejects(answer(await put(tinyAdapter(64))), { detail: /made for exactly this model/ });
    await host.files.sync([]);
    assert.deepEqual(await readdir(join(folder, "models")), []);
  });

  await t.test("has one queue for all nodes", async () => {
    const other = remoteHost({ url, token });
    server.reply = () => ({ text: "It", end: "hang" });
    const call = (on: ModelHost, id: string, until: AbortSignal) =>
      on.complete(null, { ...request, caller: { id, isBatch: false, parallelMax: 1 } }, until);
    const leaving = new AbortController();
    await call(host, "ada", leaving.signal).next();
    const waiting = call(other, "ben", signal);
    assert.deepEqual((await waiting.next()).value, { type: "queued", place: 1 });
    server.reply = () => "Yes.";
    leaving.abort();
    assert.partialDeepStrictEqual(await Array.fromAsync(waiting), [{ place: 0 }, { text: "Yes." }]);
    await other.close();
  });

  await t.test("passes on failures, and stops the model when the reader leaves", async () => {
    server.reply = () => ({ status: 429, headers: { "retry-after": "60" } });
    await assert.rejects(modelOn(host).text(request), { kind: "rate_limited" });
    server.reply = () => ({ text: "It", end: "hang" });
    for await (const chunk of modelOn(host).stream(request)) if (chunk.type === "text") break;
    await server.requests.at(-1)?.closed;
  });

  await t.test("can stop in the middle of an answer, and is used again when it's back", async () => {
    const model = modelOn(host);
    const chunks = model.stream(request);
    await chunks.next();
    await tutor.close();
    await assert.rejects(chunks.next(), { kind: "down" });
    tutor = await start(tutor.port);
    server.reply = () => "Back.";
    clock.advance(pauseMs);
    assert.equal(await model.text(request), "Back.");
  });
});
