import assert from "node:assert/strict";
import test from "node:test";
import { knownModel } from "./known-models.ts";
import { listChatModels } from "./model-list.ts";
import { startModelServer } from "./testing/model-server.ts";
import { askWindow } from "./window.ts";

const { signal } = new AbortController();

test("a provider's model has its list prices and window, without a request", async (t) => {
  const fetch = t.mock.method(globalThis, "fetch", () => assert.fail());
  const mini = { url: "https://api.openai.com/v1", model: "gpt-4.1-mini", key: null };
  assert.deepEqual((await knownModel(mini))?.prices, { inputPrice: 0.4, outputPrice: 1.6, cachedPrice: 0.1 });
  assert.equal(await askWindow(mini, signal), 1_000_000);
  const google = "https://generativelanguage.googleapis.com/v1beta/openai";
  assert.equal((await knownModel({ url: google, model: "models/gemini-3-pro-preview" }))?.isRetired, true);
  assert.equal(await knownModel({ ...mini, url: "https://gateway.example.com/v1" }), null);
  assert.equal(fetch.mock.callCount(), 0);
});

test("a server's list says what is retired, and what it costs", async (t) => {
  const server = await startModelServer();
  t.after(() => server.close());
  const pricing = { prompt: "0.000003", completion: "0.000015", input_cache_read: "0.0000003" };
  const data = [
    { id: "old", shutdown_date: "2027-01-14" },
    { id: "new", shutdown_date: null, pricing },
  ];
  server.pages = { "/v1/models": { data } };
  assert.partialDeepStrictEqual(await listChatModels({ url: server.url, key: null }, signal), [
    { isRetired: true, prices: null },
    { isRetired: false, prices: { inputPrice: 3, outputPrice: 15, cachedPrice: 0.3 } },
  ]);
});
