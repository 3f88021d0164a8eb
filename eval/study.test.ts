import assert from "node:assert/strict";
import { test } from "node:test";
import { noEmbedder } from "#engines/embedder/port.ts";
import { evaluateStudy } from "./study.ts";

const deckOf = (title: string, ...slides: (readonly [string, string])[]) => ({
  id: title,
  title,
  entries: slides.map(([heading, body], at) => ({ place: `slide=${at + 1}`, title, heading, body })),
});

test("the evaluation of Study has the terms of slides and none of the syllabus, as a school does", async () => {
  const lecture = deckOf(
    "Rivers",
    ["Rivers", "Spring term"],
    ["Measuring water", "Definition 2 (Discharge) The volume that passes a gauge in one second"],
    ["Oxbow lakes", "- Cut off from the river in a flood\n- Oxbow lakes slowly fill with mud"],
  );
  const syllabus = deckOf("Syllabus", ["Rules", "A **late day** is a day that you may add to any due date."]);
  const { json } = await evaluateStudy([lecture, syllabus], noEmbedder);
  assert.match(
    JSON.stringify(json),
    /"cards":\[\{"term":"Discharge"[^{]*\].*"waiting":\{"cards":\["Oxbow lakes"\]/,
  );
});
