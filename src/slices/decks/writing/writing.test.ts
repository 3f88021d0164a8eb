/** Outlines and slides from materials, from a typed outline, and from models good and bad. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { type Reply, startModelServer } from "#engines/chat/testing/model-server.ts";
import { passagesOf } from "#engines/inspector/passages/markdown.ts";
import { OutlineEntry } from "../content/outline.ts";
import { kindOf } from "../content/slide.ts";
import { readOutline } from "./read-outline.ts";
import { writeOutline } from "./write-outline.ts";
import { writeSlide } from "./write-slide.ts";

const chapter = readFileSync(
  new URL("../../../app/demo/content/data/03-words-we-use.md", import.meta.url),
  "utf8",
);
const passages = passagesOf(chapter).map(({ body, markdown = body, ...rest }) => ({
  ...rest,
  sourceId: "m",
  text: body,
  markdown,
}));
const writer = { chat: null, passages, prompt: "", signal: new AbortController().signal };
const outliers = OutlineEntry.parse({ title: "Outliers", kind: "bullets" });

const server = await startModelServer();
after(() => server.close());
function withModel(...replies: Reply[]) {
  server.reply = () => replies.shift() ?? { status: 400 };
  return { ...writer, chat: server.model() };
}

test("without a model, a chapter gives slides of several kinds, with a source for each statement", async () => {
  const { outline } = await writeOutline(writer, { title: "Words", slideCount: 10 });
  assert.equal(outline.length, 10);
  assert.deepEqual(
    [...new Set(outline.map(({ kind }) => kind))],
    ["cover", "bullets", "chart", "code", "quiz"],
  );
  for (const entry of outline.slice(1)) {
    const { slide, repairs } = await writeSlide(writer, entry);
    assert.deepEqual(
      [kindOf(slide), repairs, slide.sources.length],
      [entry.kind, [], slide.bullets?.points.length ?? 1],
    );
  }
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

test("a model plans by sections, and its statements get a source or a warning", async () => {
  const planned = { slides: [{ source: 2, title: "Odd ones", kind: "bullets", brief: "What they are" }] };
  const written = {
    points: ["Outliers lie far from the other values", "An outlier lies 3 values from the others"],
    notes: "",
  };
  const model = withModel({ json: planned }, { json: written });
  const { outline } = await writeOutline(model, { title: "Words", slideCount: 8 });
  const { slide, repairs } = await writeSlide(model, OutlineEntry.parse(outline[1]));
  assert.deepEqual(
    slide.sources.map(({ quote }) => quote),
    ["An outlier is a value that lies far from all the others."],
  );
  assert.match(repairs[0]?.why ?? "", /wasn't found.*3 values/);
});

test("a slide that breaks a rule is repaired once, and the instructor learns why", async () => {
  const table = (row: string[]) => ({ json: { header: ["Mean", "Median"], rows: [row], notes: "" } });
  const { slide, repairs } = await writeSlide(withModel(table(["70"]), table(["70", "30"])), {
    ...outliers,
    kind: "table",
  });
  assert.deepEqual(slide.table?.rows, [{ cells: ["70", "30"] }]);
  assert.match(repairs[0]?.why ?? "", /as many cells/);
});

test("prose, nothing or nonsense from a model ends in slides from the text", async () => {
  const plain = await writeSlide(writer, outliers);
  for (const reply of ["Here is your slide.", "", { json: { points: ["Cats purr loudly"], notes: "" } }]) {
    const { slide, repairs } = await writeSlide(withModel(reply, reply), outliers);
    assert.deepEqual([slide, repairs.length], [plain.slide, 1]);
    const planned = await writeOutline(withModel(reply, reply), { title: "Words", slideCount: 4 });
    assert.deepEqual([planned.outline.length, planned.repairs.length], [4, 1]);
  }
});

test("a statement that turns its source around, or an invented author, gets a warning", async () => {
  const text =
    "An outlier is a value that lies far from all the others. Outliers do not move the median much.";
  const model = (json: JsonObject) => ({
    ...withModel({ json: { ...json, notes: "" } }),
    passages: [{ sourceId: "m", title: "Words", place: "", heading: "Outliers", text, markdown: text }],
  });
  const points = [
    "Outliers don't move the median",
    "An outlier never lies far from the others",
    "Outliers move the median much",
  ];
  const { slide } = await writeSlide(model({ points }), outliers);
  assert.deepEqual(
    slide.sources.map(({ statement }) => statement),
    points.slice(0, 1),
  );
  const quote = { text: "An outlier is a value that lies far from all the others.", by: "Einstein" };
  const { repairs } = await writeSlide(model(quote), { ...outliers, kind: "quote" });
  assert.match(repairs[0]?.why ?? "", /wasn't found.*Einstein/);
});

test("what a model repeats or leaves blank appears once or not at all", async () => {
  const point = "Outliers lie far from the other values";
  const points = [point, point.replace(" ", "\n\n\n"), "\u200b"];
  const { slide } = await writeSlide(withModel({ json: { points, notes: "" } }), outliers);
  assert.deepEqual(slide.bullets?.points, [{ text: point, level: 0 }]);
  const asked = { question: "Which is far?", answer: "A) Outlier", wrongAnswers: ["B) Outlier.", "C) Mean"] };
  const reply = { json: { ...asked, explanation: "", notes: "" } };
  const { quiz } = (await writeSlide(withModel(reply), { ...outliers, kind: "quiz" })).slide;
  assert.deepEqual([quiz?.options.toSorted(), quiz?.options[quiz.answer]], [["Mean", "Outlier"], "Outlier"]);
  const slides = Array(3).fill({ source: 1, title: "Odd ones", kind: "bullets", brief: "" });
  const { repairs } = await writeOutline(withModel({ json: { slides } }), { title: "Words", slideCount: 4 });
  assert.equal(repairs[0]?.what, "Planned 2 slides instead of 4");
});
