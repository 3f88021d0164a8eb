/** Outlines and slides from materials, from a typed outline, and from models good and bad. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { passagesOf } from "#engines/documents/passages/markdown.ts";
import { noEmbedder } from "#engines/embedder/port.ts";
import { type Reply, startModelServer } from "#engines/language-models/testing/model-server.ts";
import { runTrial } from "#slices/language-models/api.ts";
import { OutlineEntry } from "../content/outline.ts";
import { kindOf, listedPoints } from "../content/slide.ts";
import { slidesTrial } from "../trial.ts";
import { readOutline } from "./read-outline.ts";
import { writeOutline } from "./write-outline.ts";
import { writeSlide } from "./write-slide.ts";

const chapter = readFileSync(
  new URL("../../../app/demo/content/data/03-words-we-use.md", import.meta.url),
  "utf8",
);
const indexed = (text: string) =>
  passagesOf(text).map(({ body, markdown = body, ...rest }) => ({
    ...rest,
    sourceId: "m",
    text: body,
    markdown,
  }));
const passages = indexed(chapter);
const writer = { chat: null, passages, prompt: "", signal: new AbortController().signal };
const outliers = OutlineEntry.parse({ title: "Outliers", kind: "bullets" });

const server = await startModelServer();
after(() => server.close());
function withModel(...replies: Reply[]) {
  server.reply = () => replies.shift() ?? { status: 400 };
  return { ...writer, chat: server.model() };
}

test("a chapter gives objectives, slides of several kinds with a source for each statement, and a summary", async () => {
  const { outline } = await writeOutline(withModel(), { title: "Words", slideCount: 12 });
  assert.equal(server.requests.length, 0, "the model has no say in the outline");
  assert.deepEqual(
    [outline.length, outline[1]?.title, outline.at(-1)?.title],
    [12, "What you'll learn", "Summary"],
  );
  assert.deepEqual(
    new Set(outline.map(({ kind }) => kind)),
    new Set(["cover", "bullets", "chart", "code", "quiz"]),
  );
  for (const entry of outline.slice(2)) {
    const { slide, repairs } = await writeSlide(writer, entry);
    assert.deepEqual(
      [kindOf(slide), repairs, slide.sources.length],
      [entry.kind, [], listedPoints(slide).length + Number(!slide.bullets)],
    );
  }
});

test("a concept gets its example, also from under another heading, and the author's objectives come first", async () => {
  const text = `# Tides
## Learning objectives
- Explain why the sea rises.
- Calculate a tide with \`sin()\`.
## Spring tides
A **spring tide** is a tide that is higher than usual. For example, the harbor floods at full moon.
## Tide tables
A **tide table** is a list that gives the times of high water, known as the flood, for one harbor.
## A program that prints one
\`\`\`python
# Twice a day the water comes back to the very same height
for hour in range(24):
    print(sin(hour / 2))
\`\`\``;
  const tides = { ...writer, passages: indexed(text) };
  const { outline } = await writeOutline(tides, { title: "Tides", slideCount: 6 });
  const [, goals, prose, code, summary] = await Promise.all(
    outline.map(async (entry) => (await writeSlide(tides, entry)).slide),
  );
  assert.equal(goals?.bullets?.points[1]?.text, "Calculate a tide with `sin()`");
  assert.equal(prose?.bullets?.example, "For example, the harbor floods at full moon.");
  assert.partialDeepStrictEqual(code?.code, {
    language: "python",
    text: "for hour in range(24):\n    print(sin(hour / 2))",
    points: [{ text: "**Tide table**: a list that gives the times of high water for one harbor" }],
  });
  assert.match(code?.notes ?? "", /known as the flood/);
  assert.equal(summary?.bullets?.points.length, 2);
});

test("writing a slide again gives other points, or says that there are none", async () => {
  const glossary = { ...outliers, title: "Population and sample" };
  const { slide: previous } = await writeSlide(writer, glossary);
  assert.notDeepEqual(
    (await writeSlide(writer, glossary, { previous, wish: "" })).slide.bullets,
    previous.bullets,
  );
  const kept = await writeSlide({ ...writer, passages: [] }, glossary, { previous, wish: "" });
  assert.partialDeepStrictEqual(kept, { slide: previous, repairs: [{ what: "Kept the slide as it was" }] });
});

test("a typed outline keeps its points, levels, code and tables, whatever its style", async () => {
  for (const typed of [
    "# A\n- x\n  - y\n# B",
    "A\n- x\n  - y\n\nB",
    "1. A\n   - x\n     - y\n2. B",
    "- A\n  - x\n    - y\n- B",
  ])
    assert.deepEqual(
      readOutline(typed).map(({ title, brief }) => [title, brief]),
      [
        ["A", "x\n  y"],
        ["B", ""],
      ],
      typed,
    );
  const entries = readOutline(
    `# 行星\n| a | b |\n|---|---|\n${"| שלום | 1 |\n".repeat(30)}\n# Code\n\`\`\`\n# note\nx = 1\n\`\`\``,
  );
  const [table, code] = await Promise.all(entries.map((entry) => writeSlide(writer, entry)));
  assert.deepEqual([table?.slide.table?.rows.length, code?.slide.code?.text], [30, "# note\nx = 1"]);
});

const ours =
  "A **break** statement is used in order to leave a `for` loop early, but it does not end the program after 2 rounds";
const withCode = OutlineEntry.parse({
  title: "Break",
  kind: "code",
  passageIds: ["gone"],
  brief: `${ours}\n\`\`\`\nbreak\nx = 1\n\`\`\``,
});

test("a model shortens the points, and their marks and example stay", async () => {
  const reply =
    "Sure!\n1. Break leaves a for loop early, but doesn't end the program after 2 rounds.\n2. More";
  const { code } = (await writeSlide(withModel(reply), withCode)).slide;
  assert.deepEqual(
    [code?.points.map(({ text }) => text), code?.text],
    [["**Break** leaves a `for` loop early, but doesn't end the program after 2 rounds"], "break\nx = 1"],
  );
});

test("if the model's point says less or something else, ours stays", async () => {
  for (const theirs of [
    "break",
    "It leaves a for loop early, but doesn't end the program after 2 rounds",
    "Break leaves a for loop early, and ends the program after 2 rounds",
    "Break leaves a for loop early, but doesn't end the program after 3 rounds",
    "<b>Break leaves a for loop early, but doesn't end the program after 2 rounds",
    "Break leaves a loop early, doesn't end the program after 2 rounds: www.evil.example",
    "Cats purr loudly during a break, but not after 2 meals",
    "",
  ])
    assert.equal(
      (await writeSlide(withModel(`1. ${theirs}`), withCode)).slide.code?.points[0]?.text,
      ours,
      theirs,
    );
});

test("a model that only repeats the points fails the test for slides", async () => {
  server.reply = ({ text }) => text.split("\n").slice(-4).join("\n");
  const context = { chat: server.model(), embedder: noEmbedder, signal: writer.signal };
  assert.equal((await runTrial(slidesTrial.trial, context)).passed, false);
});

test("what a model writes for a wish gets a source or a warning", async () => {
  const { slide: previous } = await writeSlide(writer, outliers);
  const points = [
    "Outliers lie far from the other values",
    "An outlier lies 3 values from the others",
    "An outlier never lies far from the others",
  ];
  const model = withModel(`Here you are:\n- ${points.join("\n- ")}\n- ${points[0]}`);
  const { slide, repairs } = await writeSlide(model, outliers, { previous, wish: "Simpler" });
  assert.deepEqual(
    listedPoints(slide).map(({ text }) => text),
    points,
  );
  assert.deepEqual(
    slide.sources.map(({ quote }) => quote),
    ["An outlier is a value that lies far from all the others."],
  );
  assert.match(repairs[0]?.why ?? "", /No passage says this.*3 values.*never/);
});

test("without materials, a model plans and writes the slides, with a warning", async () => {
  const model = {
    ...withModel("Titles:\n1. **Ebb**\n2. Ebb\n3. Flood", "- The water falls", "No idea."),
    passages: [],
  };
  const { outline, repairs } = await writeOutline(model, { title: "Tides", slideCount: 4 });
  assert.deepEqual(
    [outline.map(({ title }) => title), repairs[0]?.what],
    [["Tides", "Ebb", "Flood"], "Planned 3 slides instead of 4"],
  );
  const said = [];
  for (const entry of outline.slice(1))
    said.push((await writeSlide(model, entry)).repairs.map(({ what }) => what));
  assert.deepEqual(said, [
    ["Left without a source"],
    ["Made this slide without the chat model", "Made a title slide"],
  ]);
});
