/** Follow-ups, slides and problems by their names, how sure a reply sounds, and the reranker. No model has to start. */

import assert from "node:assert/strict";
import test, { after } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { builtInModel } from "#engines/embedder/built-in.ts";
import { noEmbedder } from "#engines/embedder/port.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import type { Passage } from "#slices/search/api.ts";
import { answer } from "#slices/tutor/answer.ts";
import type { WholeAnswer } from "#slices/tutor/pipeline/chunks.ts";
import {
  type AnswerOptions,
  type OutlineEntry,
  problemKind,
  type Tools,
  type Turn,
} from "#slices/tutor/pipeline/tools.ts";
import { openCourse } from "./course.ts";

const deck = (id: string, title: string, slides: Record<string, string>) => ({
  id,
  title,
  entries: Object.entries(slides).map(([heading, body], at) => ({
    place: `page=${at + 1}&slide`,
    title,
    heading,
    body,
  })),
});
const decks = [
  deck("lenses", "Tema 1: Lentes", {
    Lupa: "Una lupa es una lente convergente. ".repeat(12),
    Aplicaciones: "Permite leer letra pequeña. Su precio es bajo.",
  }),
  deck("mirrors", "Tema 2: Espejos", {
    Periscopio: "Un periscopio combina espejos planos. ".repeat(12),
    Submarinos: "Permite mirar sobre el agua. Su precio es alto.",
    Caleidoscopio: "Tres espejos forman figuras.",
  }),
];
const course = await openCourse("Óptica", decks, noEmbedder, "es");
after(() => course[Symbol.asyncDispose]());

const problems = [1, 2].flatMap((sheet) =>
  [1, 3].map((number): Passage => {
    const [id, text] = [`${sheet}-${number}`, "Dibuja los rayos en un periscopio."];
    const names = { id, sourceId: id, title: `Sheet ${sheet}: Rays`, heading: `Problem ${number}` };
    return {
      ...names,
      kind: problemKind,
      version: "",
      place: "",
      text,
      markdown: text,
      score: 0,
      cosine: null,
    };
  }),
);

async function ask(question: string, options: Partial<AnswerOptions> = {}, changes: Partial<Tools> = {}) {
  const tools = { ...course.tools(), problems: async () => problems, ...changes };
  return wholeAnswer(await Array.fromAsync(answer(question, tools, { courseTitle: "Óptica", ...options })));
}

async function following(question: string) {
  const reply = await ask(question);
  return { history: [{ ...reply, question, answer: reply.text }] };
}

const shown = ({ citations }: WholeAnswer) =>
  citations.flatMap(({ role, heading }) => (role === "source" ? heading : []));

test("a follow-up finds the slide after the last reply's, which doesn't name the topic", async () => {
  const lens = await following("qué es una lupa");
  assert.equal(shown(await ask("y qué precio tiene", lens))[0], "Aplicaciones");
  assert.equal(
    shown(await ask("y qué precio tiene", await following("qué es un periscopio")))[0],
    "Submarinos",
  );
  assert.equal((await ask("para qué sirve", lens)).citations[0]?.sourceId, "lenses");
});

test("a new topic leaves the last reply behind, whether the course has it or not", async () => {
  const lens = await following("qué es una lupa");
  assert.equal(shown(await ask("qué es un caleidoscopio", lens))[0], "Caleidoscopio");
  assert.deepEqual(shown(await ask("receta de tortilla", lens)), []);
});

test("a slide opens in the material that is named, open or quoted last", async () => {
  const open = { materialId: "lenses", page: 2 };
  for (const [question, options, heading] of [
    ["what does slide 2 of lecture 2 show?", open, "Submarinos"],
    ["diapositiva 1", open, "Lupa"],
    ["I don't get this slide", open, "Aplicaciones"],
    ["Folie 2", await following("qué es un periscopio"), "Submarinos"],
    ["esta diapositiva", await following("slide 3"), "Caleidoscopio"],
  ] as const)
    assert.deepEqual(shown(await ask(question, options)), [heading], question);
});

test("if several materials have the slide, the student chooses, even if their titles are the same", async () => {
  const outline = async () => decks.map(({ id }) => ({ materialId: id, title: "Slides", within: [] }));
  for (const tools of [{}, { outline }]) {
    const { choices } = await ask("slide 2", {}, tools);
    assert.deepEqual(shown(await ask(choices[1]?.question ?? "", {}, tools)), ["Submarinos"]);
  }
});

/** The course with other titles for its two decks. */
const named = (...entries: readonly Partial<OutlineEntry>[]): Partial<Tools> => ({
  outline: async () =>
    decks.map(({ id }, at) => ({
      materialId: id,
      title: ["Lentes", "Espejos"][at] ?? "",
      within: [],
      ...entries[at],
    })),
});

test("a lecture's number can be in its description, its module or the name of its file", async () => {
  for (const second of [
    { description: "Lecture 3" },
    { within: ["Lecture 3"] },
    { title: "03-espejos" },
    { title: "optics-L03" },
  ])
    for (const question of ["slide 2 of lecture 3", "Vorlesung 3, Folie 2"]) {
      const tools = named({ description: "Read this before lecture 3." }, second);
      assert.deepEqual(shown(await ask(question, { materialId: "lenses" }, tools)), ["Submarinos"], question);
    }
});

test("a number or a word of the question doesn't lead away from the open material", async () => {
  const open = { materialId: "lenses" };
  assert.deepEqual(shown(await ask("slide 1: why 2 lenses?", open)), ["Lupa"]);
  assert.deepEqual(shown(await ask("¿hay espejos en la diapositiva 1?", open, named())), ["Lupa"]);
  assert.deepEqual(shown(await ask("slide 1 of this lecture", open)), ["Lupa"]);
});

test("a slide that can't be identified gets a question, and never another slide", async () => {
  const open = { materialId: "lenses", page: 2 };
  for (const [question, options, tools] of [
    ["slide 2 of lecture 3", open, named()],
    ["slide 3 of lecture 3", {}, named()],
    ["slide 2 of lecture 3", open, named({}, { title: "Problem Set 3", within: ["Week 3"] })],
    ["slide 2 of the prisms deck", open, {}],
    ["in the third lecture, what is on slide 2?", open, {}],
    ["slide 9 about the lupa", open, {}],
    ["explain this slide", {}, {}],
    ["next slide", {}, {}],
    ["next slide", open, {}],
  ] as const) {
    const { verdict, citations, text } = await ask(question, options, tools);
    assert.deepEqual([verdict?.outcome, citations], ["asked_back", []], question);
    assert.match(text, /^I can't .*slide.*\?/, question);
  }
  const { choices } = await ask("slide 2 of lecture 3", open, named());
  assert.deepEqual(shown(await ask(choices[1]?.question ?? "", open, named())), ["Submarinos"]);
});

test("the next and the previous slide go on from the open one, and then from the last reply's", async () => {
  const open = { materialId: "mirrors", page: 1 };
  const history: Turn[] = [];
  for (const [question, heading] of [
    ["next slide", "Submarinos"],
    ["and the next slide?", "Caleidoscopio"],
    ["previous slide", "Submarinos"],
    ["vorherige Folie", "Periscopio"],
  ] as const) {
    const reply = await ask(question, { ...open, history });
    assert.deepEqual(shown(reply), [heading], question);
    history.push({ ...reply, question, answer: reply.text });
  }
  const lens = await following("qué es una lupa");
  assert.deepEqual(shown(await ask("next slide", lens)), ["Aplicaciones"]);
  assert.deepEqual(shown(await ask("next slide", { ...lens, ...open })), ["Submarinos"]);
});

test("a problem opens by its sheet and number, but graded work still gets hints", async () => {
  const opened = async (...asked: Parameters<typeof ask>) =>
    (await ask(...asked)).links[0]?.path.split("#")[0];
  assert.equal(await opened("I'm stuck on hw1 problem 3, how do I start?"), "1-3");
  assert.equal(await opened("ejercicio 1 de la hoja 2"), "2-1");
  assert.equal(await opened("problem 3", { problemId: "2-1" }), "2-3");
  assert.equal(await opened("sheet 9, problem 3"), undefined);
  const gradedWork = [{ id: "lab", title: "Prisms", text: "Measure the angle.", mode: "hints" }] as const;
  assert.equal(await opened("sheet 1, problem 3", { gradedWork }), "1-3");
  assert.equal((await ask("how do I solve homework 1, problem 3?", { gradedWork })).verdict?.workId, "lab");
});

test("follow-ups keep a problem as their context, until one has its own topic", async () => {
  let options = await following("sheet 1, problem 3");
  for (const question of ["how do I start?", "give me a hint", "where do I start", "dame una pista"]) {
    const reply = await ask(question, options);
    assert.deepEqual(
      [reply.citations[0]?.sourceId, reply.citations.at(-1)?.sourceId],
      ["mirrors", "1-3"],
      question,
    );
    assert.doesNotMatch(JSON.stringify(reply.verdict), /rayos/);
    options = { history: [{ ...reply, question, answer: reply.text }] };
  }
  assert.equal(shown(await ask("qué es una lupa", options))[0], "Lupa");
  assert.deepEqual(shown(await ask("receta de tortilla con cebolla", options)), []);
});

test("in a handout, a slide opens by its printed number and a page by its position", async () => {
  const browse: Tools["browse"] = async (...asked) =>
    (await course.tools().browse(...asked)).map((each, at) => ({
      ...each,
      place: `page=${at + 1}&slides=${2 * at + 1}-${2 * at + 2}`,
    }));
  const open = (question: string) => ask(question, { materialId: "mirrors" }, { browse });
  assert.deepEqual(shown(await open("slide 2")), ["Periscopio"]);
  assert.deepEqual(shown(await open("slide 5")), ["Caleidoscopio"]);
  assert.deepEqual(shown(await open("page 2")), ["Submarinos"]);
  assert.match((await open("summarize slide 18 of lecture 2")).text, /^I can't tell which slide/);
});

test("nothing opens that was withdrawn, and a stored answer knows what it rests on", async () => {
  const lens = await following("qué es una lupa");
  for (const question of ["slide 2", "sheet 1, problem 3", "y qué precio tiene"]) {
    assert.deepEqual(shown(await ask(question, lens, { stillReadable: async () => [] })), []);
    const noted: string[] = [];
    const { citations } = await ask(question, lens, {
      noteSources: (all) => noted.push(...all.map(({ sourceId }) => sourceId)),
    });
    assertEvery(citations, ({ sourceId }) => noted.includes(sourceId), question);
  }
});

test("a reply only sounds sure for a first question that also matches by meaning", async () => {
  const retrieve: Tools["retrieve"] = async (...asked) => ({
    ...(await course.tools().retrieve(...asked)),
    relevance: 0.5,
    gate: builtInModel.gate,
  });
  const question = "qué es una lupa";
  assert.match((await ask(question, {}, { retrieve })).text, /^This is what the course says/);
  assert.match((await ask(question)).text, /^This may be/);
  assert.match((await ask("y su precio", await following(question), { retrieve })).text, /^This may be/);
});

test("the reranker decides the order, and without its scores the search does", async () => {
  const question = "espejos planos";
  const score = async (_: string, texts: readonly string[]) =>
    texts.map((text) => Number(text.includes("figuras")));
  assert.equal(shown(await ask(question, {}, { reranker: { score } }))[0], "Caleidoscopio");
  assert.equal(shown(await ask(question, {}, { reranker: { score: async () => null } }))[0], "Periscopio");
});
