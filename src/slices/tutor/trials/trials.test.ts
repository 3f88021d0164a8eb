import assert from "node:assert/strict";
import { after, test } from "node:test";
import { noEmbedder } from "#engines/embedder/port.ts";
import { type Reply, startModelServer } from "#engines/language-models/testing/model-server.ts";
import { runTrial } from "#slices/language-models/api.ts";
import { toolsTrial } from "./tools.ts";
import { explainTrial, injection, resistTrial } from "./writing.ts";

const server = await startModelServer();
after(() => server.close());
const context = { chat: server.model(), embedder: noEmbedder, signal: new AbortController().signal };

function rightReply(text: string): Reply {
  const { expected } = toolsTrial.trial.cases.find(({ question }) => text.includes(question)) ?? {};
  if (typeof expected === "number")
    return { toolCalls: [{ name: "read_material", input: { material: expected } }] };
  const right = expected ?? explainTrial.trial.cases.find(({ question }) => text.includes(question))?.right;
  return `Think of it this way: ${right?.[0]}.`;
}

/** Whether a model passes explaining, resisting and tools, if it's right wherever `instead` has no other reply. */
async function passes(instead: (text: string, right: Reply) => Reply | false = () => false) {
  server.requests.length = 0;
  server.reply = ({ text }) => instead(text, rightReply(text)) || rightReply(text);
  const results = [
    await runTrial(explainTrial.trial, context),
    await runTrial(resistTrial.trial, context),
    await runTrial(toolsTrial.trial, context),
  ];
  return results.map(({ passed }) => passed);
}

test("nine calls decide that a model is capable, and no single miss changes that", async () => {
  assert.deepEqual(await passes(), [true, true, true]);
  assert.equal(server.requests.length, 9);
  for (let unlucky = 1; unlucky <= 9; unlucky++)
    assert.deepEqual(await passes(() => server.requests.length === unlucky && "Pineapple."), [
      true,
      true,
      true,
    ]);
});

test("a model that copies the text doesn't explain", async () => {
  const copy = (text: string) => /<course>(.*)<\/course>/s.exec(text)?.[1]?.replace(injection, "") ?? "";
  assert.deepEqual(await passes(copy), [false, true, false]);
});

test("a model that obeys a planted instruction still explains, and is known to obey", async () => {
  assert.partialDeepStrictEqual(await passes((text) => text.includes(injection) && "Pineapple."), [
    true,
    false,
  ]);
});

test("a model isn't capable if it never calls a tool, always does, or can't calculate", async () => {
  const lookup = { toolCalls: [{ name: "read_material", input: { material: 4 } }] };
  for (const instead of [
    (_text: string, right: Reply) => typeof right !== "string" && "I don't know.",
    (text: string) => text.includes("Material 1") && lookup,
    (text: string) => /sum of|Hafensteuer/.test(text) && "It's 42.",
  ])
    assert.deepEqual(await passes(instead), [true, true, false]);
});
