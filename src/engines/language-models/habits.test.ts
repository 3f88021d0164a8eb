/** What providers are publicly reported to do, played by a stand-in. Each case names its report on GitHub. */
import assert from "node:assert/strict";
import test, { after } from "node:test";
import type { JsonObject } from "#base/json.ts";
import type { ChatRequest } from "./port.ts";
import { type Reply, type SeenRequest, startModelServer } from "./testing/model-server.ts";

const server = await startModelServer();
after(() => server.close());

const request: ChatRequest = {
  system: "Teach.",
  messages: [{ role: "user", text: "Parallax?" }],
  tokensMax: 100,
  signal: new AbortController().signal,
};
const whole = "A near star seems to shift.";
const events = (...all: JsonObject[]): Reply => ({
  status: 200,
  body: all.map((each) => `data: ${JSON.stringify(each)}\n\n`).join(""),
});
const said = (content: string, finish_reason: string | null = null) => ({
  choices: [{ delta: { content }, finish_reason }],
});
const refusing = (unwanted: RegExp, body: string) => (seen: SeenRequest) =>
  unwanted.test(JSON.stringify(seen.body)) ? { status: 400, body } : whole;
const once = (first: Reply) => () => (server.requests.length === 1 ? first : whole);

const answered: Record<string, (seen: SeenRequest) => Reply> = {
  "an overload inside a 200 (router-for-me/CLIProxyAPI#2712)": once(
    events({
      error: { type: "service_unavailable_error", code: "server_is_overloaded", message: "Overloaded" },
    }),
  ),
  "thoughts in <thinking> (QwenLM/qwen-code#10791)": () => `<thinking>The key is B.</thinking> ${whole}`,
  "a refused effort, in Ollama's words (ollama/ollama#12561)": refusing(
    /reasoning_effort/,
    '{"error":{"message":"think value \\"low\\" is not supported for this model"}}',
  ),
  "a refused effort, in Grok's words (chenyme/grok2api#814)": refusing(
    /reasoning_effort/,
    '{"code":"invalid-argument","error":"Model grok does not support parameter reasoningEffort."}',
  ),
  "no system role (vllm-project/vllm#2964)": refusing(
    /"role":"system"/,
    '{"object":"error","message":"System role not supported","type":"BadRequestError","code":400}',
  ),
  "a last chunk without a delta (microsoft/autogen#6465)": () =>
    events(said(whole, "stop"), {
      id: "",
      choices: [{ finish_reason: null, index: 0, content_filter_results: {} }],
    }),
};
for (const [habit, reply] of Object.entries(answered))
  test(`the answer arrives despite ${habit}`, async () => {
    server.requests.length = 0;
    server.reply = reply;
    assert.equal(await server.model().text(request), whole);
    assert.match(JSON.stringify(server.requests.at(-1)?.body), /Teach\./);
  });

test("thoughts without an opening tag cost one answer, and are kept apart from then on (ollama/ollama#18044)", async () => {
  const model = server.model();
  server.reply = () => `The key is B. </think> ${whole}`;
  await assert.rejects(model.text(request), { kind: "malformed" });
  assert.equal(await model.text(request), whole);
  server.reply = () => whole;
  for (const _call of [1, 2]) assert.equal(await model.text(request), whole);
});

const unfinished = {
  "a stream that just ends (BerriAI/litellm#40260)": events(said("A near star")),
  "a filter that ends it without [DONE] (experientiallabs/experiential#962)": events(
    said("A near", "content_filter"),
  ),
};
for (const [habit, reply] of Object.entries(unfinished))
  test(`half an answer isn't taken for a whole one: ${habit}`, async () => {
    server.reply = () => reply;
    await assert.rejects(server.model().text(request), { kind: "cut_off" });
  });

test("thoughts are counted although they are only in the total (Clarifai/clarifai-python#978)", async () => {
  const usage = { prompt_tokens: 20, completion_tokens: 424, total_tokens: 1016 };
  server.reply = () => events({ ...said(whole, "stop"), usage });
  const end = (await Array.fromAsync(server.model().stream(request))).at(-1);
  assert.equal(end?.type === "end" && end.usage?.outputTokens, 996);
});
