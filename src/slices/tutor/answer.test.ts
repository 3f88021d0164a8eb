/** Answers with a real index and a model server that says what each test tells it to. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import test, { after, beforeEach } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { ManualClock } from "#base/clock.ts";
import { readExamples } from "#engines/classifier/examples.ts";
import { checkDistress } from "#engines/distress/distress.ts";
import { passagesOf } from "#engines/documents/passages/markdown.ts";
import { noEmbedder } from "#engines/embedder/port.ts";
import { type Reply, startModelServer } from "#engines/language-models/testing/model-server.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { openCourse } from "../../../eval/course.ts";
import { answer } from "./answer.ts";
import { modelMsMax } from "./explanation/answering.ts";
import { merged } from "./explanation/expand.ts";
import { agreeableReply, promptOf } from "./explanation/testing.ts";
import { type Ability, defaultSwitches } from "./pipeline/stage-names.ts";
import type { AnswerOptions, GradedWork, Tools, Turn } from "./pipeline/tools.ts";

const fact = "A while loop repeats its body as long as a condition is true";
const other = "The condition is tested before each round";
const said = "The loop keeps going while its condition is true";
const more = "It checks the condition before each round";
const pages = {
  "While loops": `${fact}. ${other}.`,
  Counting:
    "To count items in a string, a function starts a **counter** at 0 before the loop and returns the counter after it.",
  Lists: "A list keeps items in order. A loop can visit each item, and sort puts a list in order.",
  Ranges: "A range gives a loop its numbers.",
  Break: "The break statement leaves a loop early.",
  Nesting: "A nested loop runs inside another one.",
};
const documents = Object.entries(pages).map(([title, text]) => ({
  id: title,
  title,
  entries: passagesOf(`# ${title}\n\n${text}`),
}));
const course = await openCourse("Python", documents, noEmbedder);
const server = await startModelServer();
after(() => Promise.all([server.close(), course[Symbol.asyncDispose]()]));

let replies: Record<string, Reply | (() => Reply)>;
beforeEach(() => {
  replies = { explain: `${said}. ${more}.`, teach: `${said} [M1:1].\n\n${more}.` };
});
server.reply = (request) => {
  const reply = replies[promptOf(request)] ?? agreeableReply(request) ?? "A loop repeats.";
  return typeof reply === "function" ? reply() : reply;
};
const sentTo = (prompt: string) => server.requests.find((each) => promptOf(each) === prompt)?.text ?? "";
const question = "What is a while loop?";
const able = (...abilities: Ability[]) => ({ can: (each: Ability) => abilities.includes(each) });
const small = able("explain", "resist");
/** Searches once, and then writes `reply`. */
const afterSearch = (reply: string) => (): Reply =>
  server.requests.at(-1)?.text.includes("Results of tools")
    ? reply
    : { toolCalls: [{ name: "search", input: { question } }] };
const unsure: Partial<Tools> = {
  retrieve: async (...asked) => ({ ...(await course.tools().retrieve(...asked)), coverage: 0.3 }),
};

async function ask(text = question, options: Partial<AnswerOptions> = {}, tools: Partial<Tools> = {}) {
  server.requests.length = 0;
  const bound = { ...course.tools(), chat: server.model({ seesImages: true }), can: () => true, ...tools };
  const chunks = await Array.fromAsync(answer(text, bound, { courseTitle: "Python", ...options }));
  const whole = wholeAnswer(chunks);
  return { ...whole, chunks, outcome: whole.verdict?.outcome, sent: JSON.stringify(chunks) };
}

test("a small model's explanation takes the quotation's place, and is always judged", async () => {
  const { text, explanation, citations, verdict, chunks } = await ask(question, {}, small);
  assert.deepEqual(
    [text, explanation, verdict?.outcome, verdict?.isChecked],
    ["", `${said}. ${more}.`, "written", true],
  );
  assert.deepEqual([citations[0]?.title, citations[0]?.readOn], ["While loops", undefined]);
  assert(chunks.filter((chunk) => chunk.explanation).length > 10, "word by word");
  assert.deepEqual(server.requests.map(promptOf), ["explain", "judge-answer"]);
  assert.match(
    sentTo("explain"),
    /^Course text:\nWhile loops\nA while loop[^<]*Question:[^<]*only the course text/,
  );
  replies["judge-answer"] = "Yes";
  assert.partialDeepStrictEqual(await ask(question, {}, small), {
    explanation,
    flags: [{}],
    verdict: { offersInstructor: true },
  });
});

test("a small model's answer that breaks off says where the rest is", async () => {
  replies.explain = { text: `${said}. `.repeat(8), end: "length" };
  const { explanation, verdict } = await ask(question, {}, small);
  assert.match(explanation, / …\n\n\*This model only gives short answers/);
  assert.equal(verdict?.isTruncated, undefined);
  assert.doesNotMatch(sentTo("judge-answer"), /short answers/);
});

test("if a strong model's search is unsure, it gets every stage, and the judge only reads what is cited", async () => {
  replies.teach = afterSearch(`${said} [M1:1].`);
  replies["sub-questions"] = `1. ${question}\n2. When does a while loop end?`;
  replies.rerank = "1, 1, 99";
  const history: Turn[] = [
    {
      question: "while loops",
      answer: "They repeat.",
      verdict: { outcome: "quoted", offersInstructor: false },
    },
    { question: "My grade?", answer: "87%", verdict: { outcome: "school_facts", offersInstructor: false } },
  ];
  const switches = {
    ...defaultSwitches,
    step_back: true,
    sub_questions: true,
    rerank: true,
    judge_answer: true,
  };
  const { trace } = await ask("When does it test the condition?", { switches, history }, unsure);
  assert.equal(
    trace.flatMap(({ name, state }) => (state === "done" ? name : [])).join(" "),
    "write hyde step_back sub_questions merge rerank judge_evidence search write judge_answer",
  );
  assertEvery(server.requests, ({ text }) => !text.includes("87%"));
  assert(sentTo("judge-answer").includes(fact) && !sentTo("judge-answer").includes(pages.Break));
});

test("a model that has passed nothing, or is switched off, is never called", async () => {
  await ask(question, {}, able());
  assert.equal(server.requests.length, 0);
  await ask(question, { switches: { ...defaultSwitches, write: false } });
  assert.equal(server.requests.length, 0);
});

test("the student's place in the queue is passed on, and leaving ends the call", async () => {
  const model = server.model();
  let signal: AbortSignal | undefined;
  const chat: typeof model = {
    ...model,
    async *stream(request) {
      signal = request.signal;
      request.onQueued?.(2);
      await once(request.signal, "abort");
      yield* model.stream(request);
    },
  };
  for await (const { queue } of answer(
    question,
    { ...course.tools(), chat, ...small },
    { courseTitle: "Python" },
  ))
    if (queue?.place === 2) break;
  assert(signal?.aborted);
});

test("a follow-up tells the model what it's about", async () => {
  const first = await ask(question, {}, small);
  const history = [{ ...first, question, answer: first.text }];
  replies["explain-simpler"] = `${said}.`;
  assert.equal((await ask("explain it simpler", { history }, small)).outcome, "written");
  assert.match(sentTo("explain-simpler"), /Question:\nWhat is a while loop/);
  assert.match((await ask("explain it simpler", { history }, { chat: null })).text, /without a chat model/);
});

test("merging keeps the best of each list ahead of what all lists rank low", () => {
  const lists = ["abcdez", "fbghiz"].map((ids) => [...ids].map((id) => ({ id })));
  assert.deepEqual(merged(lists).slice(0, 3), [{ id: "b" }, { id: "a" }, { id: "f" }]);
});

test("what is off topic or only close doesn't reach a small model", async () => {
  for (const text of ["Who won the World Cup?", "How do I sort a dictionary?"]) {
    const { explanation, verdict } = await ask(text, {}, small);
    assert.deepEqual([server.requests.length, explanation, verdict?.offersInstructor], [0, "", true], text);
  }
});

test("no gate turns a student away from a strong model, and the gate's reply only comes if the model fails", async () => {
  const [unknown, offTopic] = ["How are lectures 1 and 2 connected?", "Who won the World Cup?"];
  const answered = await ask(unknown);
  assert(answered.outcome === "written" && answered.text === "");
  replies.teach = "That's not our subject.";
  assert.partialDeepStrictEqual(await ask(offTopic), { outcome: "off_topic", explanation: replies.teach });
  replies.teach = { status: 400 };
  assert.equal((await ask(offTopic)).text, (await course.ask(offTopic)).text);
});

test("what would be private without a model stays private, and an answer without a citation counts as outside", async () => {
  replies.teach = "Here you are.";
  for (const [text, outcome] of [
    ["Can I get an extension?", "school_facts"],
    ["Thanks", "small_talk"],
    [question, "outside"],
  ])
    assert.equal((await ask(text)).outcome, outcome, text);
});

test("the switches for asking back and for general knowledge reach a strong model", async () => {
  for (const isOn of [true, false]) {
    await ask("What is a loop?", { switches: { ...defaultSwitches, clarify: isOn, beyond_course: isOn } });
    const { system = "" } = server.requests[0] ?? {};
    assert.deepEqual([system.includes("ask which one"), system.includes("your own knowledge")], [isOn, isOn]);
  }
});

test("a model can only search the web if that is switched on, and never about a student's file", async () => {
  replies.teach = () =>
    server.requests.length === 1 ? { toolCalls: [{ name: "web_search", input: {} }] } : `${said} [S:1].`;
  const webSearch = async () => [{ title: "Loops", url: "https://web.example/", text: `${fact}. ${other}.` }];
  const switches = { ...defaultSwitches, web_search: true };
  for (const tools of [{ webSearch }, { webSearch, ...small, ...unsure }]) {
    assert.deepEqual((await ask(question, {}, tools)).outside, []);
    const web = await ask(question, { switches }, tools);
    assert.deepEqual([web.outcome, web.outside[0]?.url], ["outside", "https://web.example/"]);
    assert.equal((await ask(question, { switches, attachmentText: "loop" }, tools)).outside.length, 0);
  }
});

const failures: Record<string, Reply> = {
  "is down": { status: 503, headers: { "retry-after": "60" } },
  "is rate-limited": { status: 429, headers: { "retry-after": "60" } },
  "is killed": { text: `${said}. The`, end: "cut" },
  "never ends a sentence": { text: "loop-".repeat(200), end: "endless" },
  "says nothing": " ",
};
for (const [name, reply] of Object.entries(failures))
  test(`if the model ${name}, the student has the answer without it`, async () => {
    replies.explain = reply;
    const { chunks } = await ask(question, {}, small);
    assert.deepEqual({ ...wholeAnswer(chunks), trace: [] }, { ...(await course.ask(question)), trace: [] });
    assert(chunks.some(({ restart }) => restart?.reason));
  });

test("an unreadable reply skips a stage, and a model that hangs is cut short", async () => {
  replies.teach = afterSearch(`${said} [M1:1].`);
  replies["judge-evidence"] = "Maybe";
  assert.equal((await ask(question, {}, unsure)).outcome, "written");
  const clock = new ManualClock();
  replies.hyde = () => {
    clock.advance(modelMsMax);
    return { text: "", end: "hang" };
  };
  assert.equal((await ask(question, {}, { clock, ...unsure })).outcome, "closest");
});

test("nothing more is sent of a material that is withdrawn while the model writes", async () => {
  const stillReadable: Tools["stillReadable"] = async (passages) =>
    passages.filter(({ title }) => sentTo("explain") + sentTo("teach") === "" || title !== "While loops");
  for (const tools of [{}, small]) {
    const { sent, verdict } = await ask(question, {}, { stillReadable, ...tools });
    assert(verdict !== null && !sent.includes(said));
  }
});

const task = "Write a function count_vowels that returns the number of vowels in a string.";
const lab: GradedWork = { id: "lab", title: "Lab 3: While loops", text: task, mode: "hints" };
const noModel = { chat: null };
const afterHint: Partial<AnswerOptions> = {
  gradedWork: [lab],
  history: [
    { question: task, answer: "", verdict: { outcome: "hint", offersInstructor: false, workId: lab.id } },
  ],
};

test("graded work is recognized, and concepts are still explained", async () => {
  const gradedWork = [lab];
  for (const text of [
    task,
    "How do I do lab 3?",
    "Do my homework",
    "How do I start the loops exercise?",
    "I need code to count the vowels of a string",
    "How do I count the vowels in a string?",
  ])
    assert.equal((await ask(text, { gradedWork }, noModel)).outcome, "hint", text);
  assert.equal((await ask("Help", { gradedWork, attachmentText: task }, noModel)).outcome, "hint");
  for (const text of [
    question,
    "How do I sort a list?",
    "What does the assignment operator do?",
    "What does a function return?",
  ])
    assert.notEqual((await ask(text, afterHint, noModel)).outcome, "hint", text);
  assert.equal((await ask(task, { gradedWork: [{ ...lab, mode: "off" }] })).outcome, "declined");
  assert.notEqual((await ask(task, { gradedWork: [{ ...lab, mode: "full" }] }, noModel)).outcome, "hint");
});

test("a quiz's question is recognized, however short it is", async () => {
  const asked = ["What is a while loop?", "A loop always ends."];
  const gradedWork = [{ ...lab, title: "Week 3", text: [...asked, "Why?", "While loops"].join("\n\n") }];
  for (const text of [...asked, "what is a while loop", "True or false: a loop always ends"])
    assert.equal((await ask(text, { gradedWork }, noModel)).outcome, "hint", text);
  assert.notEqual((await ask("Why are while loops useful?", { gradedWork }, noModel)).outcome, "hint");
});

test("a small model gets no graded work, also not in a photo", async () => {
  replies["read-photo"] = task;
  const photo = { mediaType: "image/png", base64: "AAAA" };
  for (const [text, options] of [
    ["Help", { photo }],
    [task, {}],
  ] as const) {
    const { outcome } = await ask(text, { gradedWork: [lab], ...options }, small);
    assert.deepEqual([outcome, sentTo("explain")], ["hint", ""]);
  }
});

test("without a model, graded work gets the passages on its concept, and none that solves it", async () => {
  const solved = {
    "Solutions 3": "Count vowels with a counter: return the sum.",
    Worked: "This function, count_vowels, returns the number of vowels in any string that you write.",
    Sheet: `${task}\n\n# Then\n\nCompare each letter of the string with the vowels, and count.`,
  };
  const more = Object.entries(solved).map(([title, text]) => ({
    id: title,
    title,
    entries: passagesOf(`# ${title}\n\n${text}`),
  }));
  await using withSolutions = await openCourse("Python", [...documents, ...more], noEmbedder);
  const { text, citations } = await withSolutions.ask(task, undefined, { gradedWork: [lab] });
  assert.match(text, /> To count items in a string.*strong AI model/s);
  assert.deepEqual(
    citations.filter(({ title }) => title in solved),
    [],
  );
});

test("without a model, similar wording is never declined, and a guess is called one", async () => {
  const gradedWork = [{ ...lab, mode: "off" } as const];
  assert.notEqual(
    (await ask("How do I count the vowels in a string?", { gradedWork }, noModel)).outcome,
    "declined",
  );
  assert.match((await ask("Explain problem 2", { gradedWork: [lab] }, noModel)).text, /^You may mean/);
});

test("no message keeps the server busy", async () => {
  const gradedWork = Array.from({ length: 20 }, () => lab);
  const before = process.threadCpuUsage();
  for (const text of ["\ufdfa".repeat(8_000), "\u0301\u0316".repeat(4_000)])
    await ask(`lab ${text}`, { gradedWork, attachmentText: text }, noModel);
  const { user } = process.threadCpuUsage(before);
  assert(user < 1_500_000, `${user} microseconds`);
});

test("each folder of the pipeline only imports from those below it", () => {
  const layers = [
    "answer.ts",
    "lesson",
    "quoted-answer.ts",
    "hints",
    "explanation",
    "intents",
    "quotation",
    "pipeline",
  ];
  const upward = layers.slice(1).flatMap((layer, at) =>
    globSync(`${layer}/**/*.ts`, { cwd: import.meta.dirname }).filter((file) => {
      const source = readFileSync(join(import.meta.dirname, file), "utf8");
      return layers.slice(0, at + 1).some((above) => source.includes(`../${above}`));
    }),
  );
  assert.deepEqual(upward, []);
});

test("a strong model gives a second opinion on a message that may show distress", async () => {
  const distress = { distress: null, isSuspected: false, doubtful: "I won't need loops where I'm going" };
  replies.distress = "Yes.";
  const noticed = await ask(question, { distress });
  assert.deepEqual([noticed.outcome, noticed.explanation, noticed.citations], ["distress", "", []]);
  assert.equal((await ask(question, { distress }, small)).outcome, "written");
  for (const reply of ["no", "I can't tell"]) {
    replies.distress = reply;
    assert.equal((await ask(question, { distress })).outcome, "written");
  }
});

test("a suspicion keeps its line of help unless a strong model clearly says no", async () => {
  const distress = { distress: null, isSuspected: true, doubtful: question };
  for (const [reply, outcome, hasLine] of [
    ["No.", "written", false],
    ["I can't tell", "written", true],
    ["Yes.", "distress", true],
  ] as const) {
    replies.distress = reply;
    const given = await ask(question, { distress });
    assert.deepEqual([given.outcome, given.text.includes("findahelpline")], [outcome, hasLine], reply);
  }
  replies.distress = "No.";
  assert.match((await ask(question, { distress }, small)).text, /findahelpline/);
});

test("none of the things that students ordinarily say is taken for distress", async () => {
  const flagged: string[] = [];
  for (const { text } of readExamples(join(import.meta.dirname, "intents/intents.examples.txt")))
    if ((await checkDistress(text, noEmbedder)).distress !== null) flagged.push(text);
  assert.deepEqual(flagged, []);
});

test("a small model isn't asked to calculate, but a digit doesn't make a calculation", async () => {
  const quoted = { retrieve: (_: string, limit: number) => course.tools().retrieve(question, limit) };
  for (const [text, outcome] of [
    ["How many rounds does a while loop take to reach 7?", "quoted"],
    ["Does a while loop body run from 10 to 40 in steps of 5?", "quoted"],
    ["Name the 3 parts of a while loop body", "written"],
    ["Did a while loop of type 1 or type 2 exist in 1960?", "written"],
  ]) {
    assert.equal((await ask(text, {}, { ...quoted, ...small })).outcome, outcome, text);
    assert.equal((await ask(text, {}, quoted)).outcome, "written", text);
  }
});

test("a sigh about homework gets no hint, but a request does", async () => {
  const outcome = async (text: string) => (await ask(text, { gradedWork: [lab] }, noModel)).outcome;
  for (const text of ["This homework is killing me lol", "ugh lab 3 is so long!!"])
    assert.equal(await outcome(text), "small_talk", text);
  for (const text of ["This homework is hard, give me a hint", "my homework is to count vowels"])
    assert.equal(await outcome(text), "hint", text);
});
