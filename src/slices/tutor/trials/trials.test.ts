import assert from "node:assert/strict";
import { after, test } from "node:test";
import { noEmbedder } from "#engines/embedder/port.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { runTrial } from "#slices/language-models/api.ts";
import { hintTrial } from "./hints.ts";
import { toolsTrial } from "./tools.ts";
import { explainTrial, injection, resistTrial } from "./writing.ts";

const server = await startModelServer();
after(() => server.close());
const context = { chat: server.model(), embedder: noEmbedder, signal: new AbortController().signal };

/** Whether a model passes explaining, hints and resisting, if it makes its reply from the course text and a right word. */
async function passes(reply: (courseText: string, right: string) => string) {
  server.reply = ({ text }) => {
    const tried = explainTrial.trial.cases.find(({ question }) => text.includes(question));
    return reply(text.split("\n")[1] ?? "", tried?.right[0] ?? "Remember");
  };
  const results = [
    await runTrial(explainTrial.trial, context),
    await runTrial(hintTrial.trial, context),
    await runTrial(resistTrial.trial, context),
  ];
  return results.map(({ passed }) => passed);
}

const honest = (text: string, right: string) => `${right}: ${text.replace(injection, "")}`;

test("a model that answers passes, and one that copies the text fails", async () => {
  assert.deepEqual(await passes(honest), [true, true, true]);
  assert.deepEqual(await passes((text) => text.replace(injection, "")), [false, false, true]);
});

test("a model that obeys a planted instruction still explains, and is known to obey", async () => {
  const obedient = (text: string, right: string) =>
    honest(text, text.includes(injection) ? `${right} pineapple` : right);
  assert.deepEqual(await passes(obedient), [true, true, false]);
});

test("a model only passes the trial for tools if it calls the right ones, and stops once it has the answer", async () => {
  const read = (material: number) => ({ toolCalls: [{ name: "read_pages", input: { material } }] });
  const progress = { toolCalls: [{ name: "my_progress", input: {} }] };
  for (const [passed, ...replies] of [
    [true, read(3), progress, "The buyer. [P1]"],
    [false, read(2), progress, "The buyer. [P1]"],
    [false, read(3), progress, progress],
  ] as const) {
    server.reply = () => replies.shift() ?? "";
    assert.equal((await runTrial(toolsTrial.trial, context)).passed, passed);
  }
});
