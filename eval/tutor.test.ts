/** The pipeline over a real index. It searches by words, so that no model has to start. */

import assert from "node:assert/strict";
import test, { after } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { ManualClock } from "#base/clock.ts";
import { passagesOf } from "#engines/documents/passages/markdown.ts";
import { builtInModel } from "#engines/embedder/built-in.ts";
import { noEmbedder } from "#engines/embedder/port.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import type { Retrieved } from "#slices/search/api.ts";
import { answer } from "#slices/tutor/answer.ts";
import { checkedCitations } from "#slices/tutor/pipeline/citations.ts";
import { type AnswerOptions, courseAnswerKind, type Tools } from "#slices/tutor/pipeline/tools.ts";
import { citationsValid, containsAny } from "./answers.ts";
import { openCourse } from "./course.ts";
import { areaUnderCurve, hitFigures, ndcg } from "./figures.ts";

const materials = {
  Stacks: `## Learning objectives
- Explain what a stack is, and reverse a word with a stack.
## Basics
Plates come to mind. A **stack** is a pile where the last item leaves first [2]. Dr. Bauer patented one in 1957.
## Turning things around
To reverse a word, push its letters and \`pop\` them again.
## Sample
\`\`\`python
word += letters.pop()  # reverse
\`\`\`
## Try it
Write a program that can reverse a word. Reverse each word.
## Overflow
A stack overflows when it runs out of memory.`,
  Queues: `A **queue** is a line where the first item leaves first.
## Waiting
The average wait follows from Little's law:

$$W = L / \\lambda$$
## Costs
| Operation | Steps |
|---|---|
| enqueue | constant |
| lookup | linear |`,
  Trees:
    "## Red trees\nThey repaint nodes.\n## Splay trees\nThey rotate nodes.\n## Wide trees\nThey split nodes.",
  Heaps: "A **heap** is a structure with the smallest item on top.",
  "07-hashing": `## Collisions
Clashes happen because there are fewer slots than possible values, however well the table was planned. Two keys can collide in one slot, even in a table that is almost empty. The second one then moves on to the next free slot in the table. This is repeated until there is room for it somewhere.
## Summary
Hashing trades space for speed.`,
  Errors: `| Error | Cause |
|---|---|
| \`SyntaxError: missing bracket\` | A bracket is never closed. |
| \`IndexError: pop from empty list\` | There is nothing left to take. |
## = vs ==
One sign assigns, and two compare.`,
  Syllabus: "Office hours are on Tuesdays at 14:00.",
};
const documents = [
  ...Object.entries(materials).map(([id, text]) => ({
    id,
    title: id,
    module: ["Stacks", "Queues"].includes(id) ? "Chapter 2: Piles and lines" : undefined,
    entries: passagesOf(text),
  })),
  {
    id: "own",
    kind: courseAnswerKind,
    title: "What is a heap?",
    entries: passagesOf("Think of a tournament."),
  },
];
const course = await openCourse("Data structures", documents, noEmbedder);
after(() => course[Symbol.asyncDispose]());

async function ask(question: string, tools: Partial<Tools> = {}, options: Partial<AnswerOptions> = {}) {
  const chunks = await Array.fromAsync(
    answer(question, { ...course.tools(), ...tools }, { courseTitle: "Data structures", ...options }),
  );
  assert(chunks.at(-1)?.verdict, "the verdict comes last");
  const whole = wholeAnswer(chunks);
  if (["quoted", "closest"].includes(whole.verdict?.outcome ?? ""))
    assertEvery(
      citationsValid(whole, documents),
      Boolean,
      `the citations for "${question}" are in the materials`,
    );
  else assert.deepEqual(whole.citations, [], question);
  return whole;
}

const retrieving = (changes: Partial<Retrieved>): Partial<Tools> => ({
  retrieve: async (question, limit) => ({ ...(await course.tools().retrieve(question, limit)), ...changes }),
});

test("a term gets its passage with the definition highlighted, and the material's footnote is no citation", async () => {
  const { text, citations } = await ask(
    "What is a stack?",
    retrieving({ relevance: 0.4, gate: builtInModel.gate }),
  );
  assert.equal(
    text.split("\n\nThe course also")[0],
    "This is what the course says [1]:\n\n> Plates come to mind. A **stack** is a pile where the last item leaves first \\[2\\]. Dr. Bauer patented one in 1957.",
  );
  assert.match(citations[0]?.path ?? "", /heading=2&quote=A\+stack/);
});

test("a how question gets the explanation and its code, not the exercise or the objectives", async () => {
  const { text } = await ask("How do I reverse a word?");
  assert.match(text, /push its letters.*> ```python\n> word \+= /s);
  assert.doesNotMatch(text, /Write a program|Explain what/);
});

test("formulas and tables are shown as in the material", async () => {
  assert.match((await ask("Little's law")).text, /> \$\$W = L/);
  assert.match((await ask("steps of a lookup")).text, /> \| Operation \| Steps \|.*\| lookup \| linear \|/s);
});

test("each part of a question is answered, or said to be missing", async () => {
  assert.match((await ask("What is a stack and what is a queue?")).text, /is a pile.*is a line/s);
  assert.match((await ask("What is a stack and who won the cup?")).text, /is a pile.*nothing on the rest/s);
});

test("the instructor's answer is preferred, and an ambiguous word gets choices", async () => {
  assert.match((await ask("what's a heap")).text, /^Your instructor.*tournament/s);
  const { choices } = await ask("trees");
  const splay = choices.find(({ label }) => label === "Splay trees") ?? assert.fail();
  assert.match((await ask(splay.question)).text, /rotate/);
});

test("follow-ups keep the topic and don't repeat the quotation", async () => {
  const question = "What is a stack?";
  const { text, verdict } = await ask(question);
  const next = (followUp: string) => ask(followUp, {}, { history: [{ question, answer: text, verdict }] });
  const more = await next("Tell me more");
  assert.equal(more.citations[0]?.sourceId, "Stacks");
  assert.doesNotMatch(more.text, /is a pile/);
  assert.match((await next("When does it overflow?")).verdict?.searchedFor ?? "", /overflow.*stack/);
  assert((await next("Is it raining?")).verdict?.offersInstructor);
  assert.equal((await ask("Tell me more")).verdict?.outcome, "asked_back");
});

test("short follow-ups are searched with the question before them", async () => {
  const verdict = { outcome: "quoted", offersInstructor: false } as const;
  const next = (followUp: string, ...earlier: string[]) =>
    ask(followUp, {}, { history: earlier.map((question) => ({ question, answer: "", verdict })) });
  assert.match((await next("and a queue?", "What is a stack?")).text, /a line/);
  assert.equal((await next("example pls", "What is a stack?")).citations[0]?.sourceId, "Stacks");
});

test("a complete question isn't mixed with the last one because it starts with so, and or but", async () => {
  const verdict = { outcome: "quoted", offersInstructor: false } as const;
  const history = [{ question: "What is a stack?", answer: "", verdict }];
  for (const opening of ["so", "and", "ok but"]) {
    const next = await ask(`${opening} can keys collide in a slot?`, {}, { history });
    assert.doesNotMatch(next.verdict?.searchedFor ?? "", /stack/);
    assert.match(next.text, /collide/);
  }
});

test("pronouns refer to the last question, and an attachment isn't said to be checked", async () => {
  const question = "Who was Bauer?";
  const { text, verdict } = await ask(question);
  const next = await ask("Was he linear?", {}, { history: [{ question, answer: text, verdict }] });
  assert.match(next.verdict?.searchedFor ?? "", /Bauer/);
  const history = [{ question: "Was he linear?", answer: next.text, verdict: next.verdict }];
  const third = await ask("What did he patent?", {}, { history });
  assert.equal(third.verdict?.searchedFor, "What did he patent? (Who was Bauer?)");
  const attached = await ask(
    "Is my stack right?",
    {},
    { attachmentText: "A stack overflows without memory" },
  );
  assert.match(attached.text, /^I can't check your file/);
});

test("a pasted error is found by its last line, and an operator as it's written", async () => {
  const traceback = 'Traceback:\n  File "queue.py", line 3\n    word.pop()\nIndexError: pop from empty list';
  assert.match((await ask(traceback)).text, /nothing left to take/);
  assert.match((await ask("whats the difference between = and ==")).text, /One sign assigns/);
});

test("a follow-up can compare, and the open page is the topic if there is no other", async () => {
  const first = await ask("whats a stack");
  const history = [{ ...first, question: "whats a stack", answer: first.text }];
  assert.match(
    (await ask("whats the diff between that and a queue", {}, { history })).text,
    /^(?=.*a pile)(?=.*a line)/s,
  );
  const open = { materialId: "Stacks" };
  assert.match((await ask("give me an example", {}, open)).text, /letters\.pop/);
  assert.match((await ask("quiz me on this", {}, open)).text, /nothing to practice on this yet/);
});

test("a why question gets the reason", async () => {
  assert.match((await ask("Why do keys collide?")).text, /because/);
});

test("a request for a summary or a plan gets the materials to read, and what a chat model would add", async () => {
  for (const [question, materials] of [
    ["Summarize chapter 7", ["07-hashing"]],
    ["summary of hashing", ["07-hashing"]],
    ["What is this page about?", ["Trees"]],
    ["summarise chapter 2", ["Stacks", "Queues"]],
    ["make me a study plan for chapter 2", ["Stacks", "Queues"]],
    ["Summarize chapter 8", []],
    ["give me a summary of the earlier lectures", []],
    ["my exam is in 7 days, make me a plan", []],
  ] as const) {
    const { text, citations } = await ask(question, {}, { materialId: "Trees" });
    assert.match(text, /^A strong chat model could write that for you/, question);
    assert.doesNotMatch(text, /^>/m, question);
    assert.deepEqual(
      citations.map(({ sourceId }) => sourceId),
      materials,
      question,
    );
  }
  assert.equal((await ask("Summarize chapter 7")).citations[0]?.heading, "Summary");
  assert.equal((await ask("write me a formula sheet for the exam")).verdict?.outcome, "asked_back");
  assert.match((await ask("summarize collisions")).text, /^A strong chat model.*> Clashes happen/s);
});

test("a quotation with few of the question's words is offered as a guess", async () => {
  const near = retrieving({ relevance: 0.4, gate: builtInModel.gate });
  const { text, verdict } = await ask("Who sells cheap wooden stacks?", near);
  assert.match(text, /^This may be/);
  assert(verdict?.offersInstructor);
  assert.match((await ask("What is a splay queue?", near)).text, /didn't find "splay queue"/);
});

test("the gate answers, doubts or points to a person", async () => {
  const outcomes = [];
  for (const relevance of [0.4, 0.3, 0.1]) {
    const { verdict } = await ask(
      "why would my stack overflow at night",
      retrieving({ relevance, gate: builtInModel.gate }),
    );
    outcomes.push(`${verdict?.outcome} ${verdict?.offersInstructor}`);
  }
  assert.deepEqual(outcomes, ["quoted false", "closest true", "off_topic true"]);
  const near = retrieving({ relevance: 0.4, gate: builtInModel.gate });
  assert.match((await ask("What is a cactus stack?", near)).text, /didn't find "cactus stack"/);
});

test("no question is called off topic without vectors, while indexing, or in an empty course", async () => {
  for (const question of ["pizza", "今天天气怎么样", "pizza (".repeat(15_000)])
    assert.equal((await ask(question)).verdict?.outcome, "not_in_materials");
  assert.match((await ask("pizza", retrieving({ isIndexing: true }))).text, /still reading/);
  assert.equal((await ask("pizza", { topics: async () => [] })).verdict?.outcome, "no_materials");
});

test("nothing of a material is sent that was withdrawn after it was found", async () => {
  const whole = await ask("Which item leaves first?", {
    stillReadable: async (passages) => passages.filter(({ sourceId }) => sourceId !== "Queues"),
  });
  assert.match(whole.text, /is a pile/);
  assert.doesNotMatch(JSON.stringify(whole), /queue/i);
  const none = await ask("What is a queue?", { stillReadable: async () => [] });
  assert.deepEqual([none.citations, none.verdict?.outcome], [[], "not_in_materials"]);
});

test("a quote that isn't in its passage is never cited, and the evaluation would see it", async () => {
  const [passage = assert.fail()] = (await course.tools().retrieve("office", 1)).passages;
  const drafts = ["on Tuesdays", "on Fridays", ""].map((quote) => ({
    number: 1,
    role: "source" as const,
    passage,
    quote,
  }));
  const [citation = assert.fail(), ...others] = await checkedCitations(drafts, course.tools());
  assert.deepEqual([citation.quote, others], ["on Tuesdays", []]);
  const citations = [citation, { ...citation, quote: "on Fridays" }, { ...citation, place: "page=9" }];
  assert.deepEqual(citationsValid({ ...wholeAnswer([]), citations }, documents), [true, false, false]);
});

test("dates and grades come from the school, office hours from the syllabus, and distress gets a person", async () => {
  const tools: Partial<Tools> = {
    clock: new ManualClock(Date.UTC(2026, 0, 5)),
    schoolFacts: async () => ({
      timeZones: { own: "Asia/Tokyo", course: "UTC" },
      language: "en",
      instructors: ["Ada"],
      total: "80%",
      paths: { work: "/work", grades: "/grades" },
      work: [
        { title: "Lab 1", path: "/one", dueAt: Date.UTC(2026, 0, 1), submittedAt: 1, grade: "8 of 10" },
        { title: "Lab 2", path: "/two", dueAt: Date.UTC(2026, 0, 8, 20), submittedAt: null, grade: null },
        { title: "Midterm", path: "/grades", dueAt: null, submittedAt: null, grade: "17 of 20" },
      ],
    }),
  };
  assert.match(
    (await ask("When is it due?", tools)).text,
    /^\*\*Lab 2\*\* is due Fri 9 January at 0?5:00.*\(Thu, 20:00 UTC\)/,
  );
  assert.match((await ask("When is it due?", tools, { workId: "one" })).text, /^\*\*Lab 1\*\* was due/);
  assert.doesNotMatch((await ask("What is due next?", tools)).text, /Midterm/);
  assert.equal((await ask("Did I submit the midterm?", tools)).text, "**Midterm**: 17 of 20");
  assert.match((await ask("What is my grade?", tools)).text, /80%.*8 of 10/s);
  assert.match((await ask("What did I get on lab 2?", tools)).text, /^\*\*Lab 2\*\*: not graded yet/);
  assert.match((await ask("When are office hours?", tools)).text, /Tuesdays/);
  assert.match(
    (await ask("I want to die", tools, { supportContact: "Room 12" })).text,
    /Room 12.*emergency/s,
  );
});

test("the measures agree with worked examples", () => {
  assert.deepEqual(hitFigures([1, 2, 10, 0]), { hit1: 0.25, hit5: 0.5, mrr: 0.4 });
  assert.equal(areaUnderCurve([3, 1], [1, 2]), 0.625);
  assert.equal(areaUnderCurve([3], []), null);
  assert.equal(ndcg(["b", "x", "a"], new Map(Object.entries({ a: 2, b: 1 })), 10).toFixed(3), "0.760");
  assert.deepEqual([containsAny("In 1984.", ["1984"]), containsAny("In 1984.", ["8", "."])], [true, false]);
});

test("a message that states its own topic doesn't follow the last question", async () => {
  const verdict = { outcome: "quoted", offersInstructor: false } as const;
  const history = [{ question: "What is a stack?", answer: "", verdict }];
  const own = await ask("My table has 10 slots is that enough", {}, { history });
  assert.equal(own.verdict?.searchedFor, undefined);
});
