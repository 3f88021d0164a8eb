/** The replies and counts here are those of Ollama 0.24 with a window of 512 tokens. */
import assert from "node:assert/strict";
import test, { after } from "node:test";
import type { JsonObject } from "#base/json.ts";
import type { ChatMessage } from "./port.ts";
import { startModelServer } from "./testing/model-server.ts";
import { askWindow } from "./window.ts";

const server = await startModelServer();
after(() => server.close());
const { signal } = new AbortController();
const running = { "/api/ps": { models: [{ name: "test-model:latest", context_length: 512 }] } };

test("the window is what the server gives the model", async () => {
  const ask = () => askWindow({ url: server.url, model: "test-model", key: null }, signal);
  const servers: [JsonObject, number | null][] = [
    [{}, null],
    [running, 512],
    [{ "/props": { default_generation_settings: { n_ctx: 8_192 } } }, 8_192],
    [{ "/v1/models": { data: [{ id: "test-model", max_model_len: 32_768 }] } }, 32_768],
  ];
  for (const [pages, expected] of servers) {
    server.pages = pages;
    assert.equal(await ask(), expected);
  }
});

test("an answer to a request that Ollama has cut fails", async () => {
  server.pages = running;
  const ask = (prompt_tokens: number, ...messages: ChatMessage[]) => {
    const choices = [{ delta: { content: "Yes." }, finish_reason: "stop" }];
    const body = `data: ${JSON.stringify({ choices, usage: { prompt_tokens, completion_tokens: 4 } })}\n\n`;
    server.reply = () => ({ status: 200, body });
    return server.model().text({ system: "Be brief.", messages, tokensMax: 5, signal });
  };
  const long = (times: number) =>
    ({ role: "user", text: "The moon circles the earth once a month. ".repeat(times) }) as const;
  assert.equal(await ask(380, long(40)), "Yes.");
  await assert.rejects(ask(512, long(80)), { kind: "too_long" });
  await assert.rejects(ask(26, long(80), { role: "assistant", text: "ok" }, { role: "user", text: "and?" }), {
    kind: "too_long",
  });
});
