/** What a student reads without a chat model, in a text that is written like a textbook. */

import assert from "node:assert/strict";
import test, { after } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { passagesOf } from "#engines/documents/passages/markdown.ts";
import { noEmbedder } from "#engines/embedder/port.ts";
import type { AnswerOptions } from "#slices/tutor/pipeline/tools.ts";
import { wordCount } from "./answers.ts";
import { openCourse } from "./course.ts";

const padding = (topic: string) =>
  Array.from({ length: 22 }, (_, at) => `Sailors wrote note ${at} about ${topic} long ago.`).join(" ");
const pages = {
  Tides: `## Causes
The sea has two tides a day. This puzzled many people. They looked for a reason on land. They found none there. The Moon pulls harder on the near side than on the far one.

![Two bulges](image:bulges)

Figure 1.2 The two bulges. (credit: Harbor Office)
## In a harbor
Suppose that the water is highest at noon. It's lowest six hours later.
## Exercises
Why does the sea have two tides a day?`,
  Swell: `${padding("storms")} **Swell** is a wave from a distant storm.`,
  Surf: `**Surf** is a wave that breaks on the shore. ${padding("beaches")}`,
  Nets: "## Drift net\nIt hangs from floats.\n## Trawl net\nA boat pulls it.",
  Week: `Know the difference between drift and trawl nets, because boats in our harbor carry drift nets and trawl nets all year.`,
  Slides: "## Fog\n- Fog forms over cold water\n## Fog\n- Fog forms over cold water\n- It lifts at noon",
};
const documents = Object.entries(pages).map(([id, text]) => ({ id, title: id, entries: passagesOf(text) }));
const course = await openCourse("The sea", documents, noEmbedder);
after(() => course[Symbol.asyncDispose]());
const ask = (question: string, options: Partial<AnswerOptions> = {}) =>
  course.ask(question, undefined, options);
const question = "why does the sea have two tides a day";

test("a passage goes on to the answer and its figure, without credits or exercises", async () => {
  const { text, citations } = await ask(question);
  assert.match(text, /The Moon pulls harder.*image:Tides\/bulges.*The two bulges/s);
  assert.doesNotMatch(text, /Harbor Office|Why does/);
  assert.equal(citations[0]?.quote, "The sea has two tides a day.");
});

test("a comparison has a passage for each side, and what doesn't fit can be read on", async () => {
  const answer = await ask("swell vs surf");
  assert.match(answer.text, /distant storm.*breaks on the shore/s);
  assert(wordCount(answer) <= 320);
  assert.match(answer.citations[1]?.readOn?.rest ?? "", /note 21 about beaches/);
});

test("a comparison quotes the slide about each side", async () => {
  const { text } = await ask("what is the difference between drift and trawl nets?");
  assert.match(text, /hangs from floats.*A boat pulls it/s);
});

test("an example and simpler words stay on the topic", async () => {
  const first = await ask(question);
  const history = [{ ...first, question, answer: first.text }];
  for (const followUp of ["example?", "i dont get it", "I'm lost", "no entiendo"]) {
    const { text, citations } = await ask(followUp, { history });
    assert.match(text, /Suppose that the water/, followUp);
    assertEvery(citations, ({ sourceId }) => sourceId === "Tides");
  }
});

test("a slide that builds up is shown once, complete", async () => {
  const { text } = await ask("where does fog form");
  assert.deepEqual(text.match(/cold water|lifts/g), ["cold water", "lifts"]);
});

test("a question in another language is told why it may find nothing", async () => {
  assert.match(
    (await ask("¿por qué hay dos mareas cada día en la costa, o sea?")).text,
    /different language/,
  );
});

test("the course's own homework is never off topic", async () => {
  const work = { id: "w", title: "Ferry", text: "Plan a timetable. Mind the tides." };
  const outcome = async (mode: "hints" | "full") =>
    (await ask("what goes in a ferry timetable?", { gradedWork: [{ ...work, mode }] })).verdict?.outcome;
  assert.deepEqual([await outcome("hints"), await outcome("full")], ["hint", "closest"]);
});

test("a student who didn't understand isn't shown the same passage again", async () => {
  const first = await ask("what is surf");
  const again = await ask("i dont get it", {
    history: [{ ...first, question: "what is surf", answer: first.text }],
  });
  assert(wordCount(again) < wordCount(first) / 3);
});

test("a pronoun that follows a whole topic doesn't bring back the last one", async () => {
  const first = await ask(question);
  const next = await ask("does fog form over water when it is cold", {
    history: [{ ...first, question, answer: first.text }],
  });
  assert.equal(next.verdict?.searchedFor, undefined);
});
