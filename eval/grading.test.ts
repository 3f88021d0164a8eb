/** The evaluation of grading on files as strangers have them. It compares words alone, so that no model has to start. */
import assert from "node:assert/strict";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { noEmbedder } from "#engines/embedder/port.ts";
import type { ChatModel } from "#engines/language-models/port.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { evaluateGrading } from "./grading.ts";

async function evaluate(text: string, chat: ChatModel | null = null) {
  await using folder = await mkdtempDisposable(join(tmpdir(), "lyceum-eval-"));
  const file = join(folder.path, "set.csv");
  await writeFile(file, text);
  const warnings: string[] = [];
  const { json } = await evaluateGrading(file, noEmbedder, {
    chat,
    runs: 1,
    warn: (line) => warnings.push(line),
  });
  return { figures: new Map(Object.entries(json)), warnings: warnings.join("\n") };
}

test("an odd file is measured, and what is left out is said", async () => {
  const rows = '2,5;"The tilt;\r\nof the axis";Why?;Tilt\r\n0;Distance;Why?;\r\n'.repeat(5);
  const { figures, warnings } = await evaluate(
    `\ufeffScore;Answer;Question;Reference\r\n${rows}n/a;Hm;Why?;\r\n0;;Who?;`,
  );
  assert.deepEqual([...figures.keys()], ["0", "3", "8", "12"]);
  assert(figures.get("0").error > 0);
  assert.deepEqual(figures.get("8"), { pearson: 1, kappa: 1, error: 0 });
  assert.deepEqual(figures.get("12"), { pearson: null, kappa: null, error: null });
  assert.match(warnings, /Lines left out: 1.*After 8 grades, 1 of 3 answers got no proposal/s);
});

test("a chat model gets the graded answers as examples, and is measured on the others", async (context) => {
  const server = await startModelServer(({ text }) => {
    const c1 = { evidence: ["Tilt"], reason: "So.", level: text.includes("<example>") ? "E" : "A" };
    return { json: { criteria: { c1 }, addressesGrader: false, isSure: true } };
  });
  context.after(() => server.close());
  const { figures } = await evaluate(`question,answer,score\n${"Why?,Tilt,4\n".repeat(4)}`, server.model());
  assert.deepEqual([figures.get("0").error, figures.get("3").error, server.requests.length], [4, 0, 4 + 1]);
});

test("a file that can't be measured is refused with the reason", async () => {
  await assert.rejects(evaluate("question,answer\na,b"), /missing these columns: score/);
  await assert.rejects(evaluate("question,answer,score"), /no answer with a score/);
  await assert.rejects(evaluate('question,answer,score\n"a,b,1'), /isn't valid CSV/);
});
