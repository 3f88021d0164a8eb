/** A whole node changes its embedding model while it runs. Both other models are the built-in one in disguise. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import test, { after } from "node:test";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { builtInModel } from "#engines/embedder/built-in.ts";
import { openEmbedder } from "#engines/embedder/open.ts";
import { cosine } from "#engines/embedder/port.ts";
import { startHubMirror } from "#engines/model-files/testing/hub-mirror.ts";
import { adminEmail, openTestNode, password } from "./testing/test-node.ts";
import { eventually } from "./testing/two-processes.ts";

const behindServer = openEmbedder(builtInModel);
/** Like E5, it gives even unrelated texts a cosine of 0.8. It refuses long texts, like most servers. */
const server = createServer(async (request, response) => {
  const { input } = (await json(request)) as { input: string[] };
  if (request.headers.authorization !== "Bearer secret") return response.writeHead(401).end();
  if (input.join().length > 300) return response.writeHead(400).end();
  const vectors = present(await behindServer.embed(input, "question"), "vectors");
  return response.end(JSON.stringify({ data: vectors.map((vector) => ({ embedding: [2, ...vector] })) }));
}).listen(0, "127.0.0.1");
await once(server, "listening");
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
const hub = await startHubMirror();
const school = await openTestNode({ HF_ENDPOINT: hub.url });
after(async () => {
  await school.close();
  server.close();
  await Promise.all([hub.close(), behindServer.close()]);
});

const { kernel } = school.node;
const { embedder } = kernel.services;
async function call(operation: string, input: JsonObject, token: string | null = admin) {
  const origin = { transport: "internal", address: null, agent: "test" } as const;
  const request = { operation, input, token, origin, idempotencyKey: null, atLeast: null, requestId: "test" };
  return (await kernel.call(request)).output as JsonObject;
}
const setUp = { schoolName: "Rowan's school", name: "Rowan", email: adminEmail, password };
const admin = String(
  (await call("identity.setUpSchool", { ...setUp, setUpToken: await school.setUpToken() }, null)).token,
);

const untilModel = (name: string) =>
  eventually(async () => {
    const model = await embedder.model();
    return model?.name === name ? model : null;
  });

test("an embedding server that doesn't work or leaves the school is refused, and nothing changes", async () => {
  const set = (input: JsonObject) =>
    call("language-models.setServer", { kind: "embedding", name: "e", ...input });
  const refusal = (pattern: RegExp) => (error: unknown) => pattern.test(`${error} ${JSON.stringify(error)}`);
  await assert.rejects(set({ url, apiKey: "wrong" }), refusal(/Check the key/));
  await assert.rejects(set({ url: "http://127.0.0.1:1" }), refusal(/can't be reached/));
  await assert.rejects(set({ url: "https://models.example/v1" }), refusal(/everything that students ask/));
  assert.deepEqual((await call("language-models.getSettings", {})).servers, []);
});

test("a server's model is used without a restart, and gets a gate that fits its scale", async () => {
  await call("language-models.setServer", { kind: "embedding", url, name: "shifted", apiKey: "secret" });
  const { gate, isEnglishOnly } = await untilModel("shifted");
  const texts = [
    "my loop never stops",
    "An infinite loop repeats forever.",
    "Bake the cake for an hour. ".repeat(40),
  ];
  const [question, answer, unrelated] = present(await embedder.embed(texts, "passage"), "vectors");
  assert(question && answer && unrelated);
  assert(cosine(question, answer) > gate.answer && cosine(question, unrelated) < gate.closest);
  assert.equal(isEnglishOnly, true);
  assert.deepEqual(await embedder.knownWords(["horse", "hrose"]), ["horse"]);
});

test("a downloaded model replaces the server, and calibration finds the built-in gate", async () => {
  await hub.add("school/models/copy.gguf", builtInModel.path);
  await call("language-models.pullModel", { name: "school/models/copy.gguf", kind: "embedding" });
  const { gate } = await untilModel("copy");
  assert(Math.abs(gate.answer - builtInModel.gate.answer) < 0.02, String(gate.answer));
  assert(Math.abs(gate.closest - builtInModel.gate.closest) < 0.02, String(gate.closest));
  assert.deepEqual((await call("language-models.getSettings", {})).servers, []);
});

test("without a choice, the built-in model is back", async () => {
  await call("language-models.removeServer", { kind: "embedding" });
  assert.deepEqual((await untilModel("all-minilm-l6-v2-q4_0")).gate, builtInModel.gate);
});
