/** Few of these messages are among the examples word for word. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import test, { after } from "node:test";
import { passagesOf } from "#engines/documents/passages/markdown.ts";
import { builtInModel } from "#engines/embedder/built-in.ts";
import { openEmbedder } from "#engines/embedder/open.ts";
import { type Embedder, noEmbedder } from "#engines/embedder/port.ts";
import { openCourse } from "../../../../eval/course.ts";
import { type Intent, readMessage, recognizeIntent } from "./intent.ts";

const builtIn = openEmbedder(builtInModel);
const text =
  "Earliest deadline first runs the task whose deadline is next. Due process protects the accused.";
const course = await openCourse(
  "Mixed",
  [{ id: "a", title: "Notes", entries: passagesOf(text) }],
  noEmbedder,
);
after(() => Promise.all([builtIn.close(), course[Symbol.asyncDispose]()]));

const examples: Record<Intent, readonly string[]> = {
  due: [
    "wen is the assigment due",
    "what do i have to do this week",
    "am i missing any assignments",
    "how much time do i have left for the essay",
    "When is it due?",
    "What is due?",
    "when's the thumb assignment due",
    "What is due this week?",
    "What's the deadline for lab 2?",
    "When is the loops homework due?",
  ],
  submitting: ["how do i submit my homework", "how many points is it worth"],
  grading: [
    "why did i lose points",
    "what feedback did i get",
    "how is the final grade calculated",
    "what do i need to get an A",
  ],
  exam: ["what will be on the exam"],
  grade: ["grades", "What is my grade?", "how am I doing", "what did I get on the essay"],
  submitted: ["Did I submit the report?"],
  instructor: ["whats the professors email", "Who is my teacher?", "Can I talk to a human?"],
  schedule: ["When is the next lecture?", "When is the exam?"],
  late: ["Can I get an extension?", "What happens if I hand in a problem set one day late?"],
  absence: ["i'm sick and can't come to class tomorrow"],
  exception: ["could I get some extra credit"],
  greeting: ["r u chatgpt", "Hi!", "hello, what can you do?"],
  thanks: ["ty", "👍", "ok, thanks a lot"],
  overview: ["What is this course about?"],
  doubt: ["are you sure?"],
  privacy: ["can my teacher see what i ask you"],
  account: ["i forgot my password"],
  practice: ["quiz me", "test me on loops"],
  lost: ["i'm so lost, i don't understand anything"],
  unhelpful: ["you suck", "No, that's wrong"],
  simpler: ["can u explain that in an easier way", "i dont understand it", "Explain tides like I'm 10"],
  example: ["could I get an example of that", "any example?", "Show me an example of a tuple"],
  more: ["say more about it", "why though"],
  check: ["what would this print\nprint(1)", "is my code right?"],
  summary: [
    "summarise chapter 4",
    "can you sum up this page",
    "what's week 3 about",
    "can you make a formula sheet for my exam",
  ],
  plan: ["the exam is on friday, can you make me a study plan"],
  answer: [
    "= vs ==",
    "what's the difference between that and for",
    "TypeError: can only concatenate str",
    "I feel stupid asking this, but what is a tuple?",
    "I don't see the point of tuples",
    "What is an assignment?",
    "How do I submit a form?",
    "How many points define a plane?",
    "What is in the test set?",
    "How do I change my password in Linux?",
    "I give up, what is a parsec?",
    "What is negative feedback?",
    "How do I kill a process?",
    "How do I kill a child thread before the parent dies?",
    "How do I compute a grade with elif?",
    "How do I show my grade with print?",
    "What did Durkheim say about suicide?",
    "Why does Hamlet want to die?",
    "What caused the Great Depression?",
    "When is the tide due to the Moon highest?",
    "What is due process?",
    "What is earliest deadline first?",
    "Am I passing the argument by value?",
    "Who is the teacher of Plato?",
    "hello world",
    "Hi, what is a tuple?",
    "help()",
    "How am I doing this wrong?",
    "I am not ok with fractions",
  ],
};

async function misread(embedder: Embedder) {
  const wrong = [];
  for (const [expected, messages] of Object.entries(examples))
    for (const message of messages) {
      const found = await recognizeIntent(message, { ...course.tools(), embedder });
      if (found !== expected) wrong.push({ message, expected, found });
    }
  return wrong;
}

test("messages are recognized by their meaning", async () => {
  assert.deepEqual(await misread(builtIn), []);
});

test("without an embedding model, spelling still recognizes nearly all", async () => {
  const wrong = await misread(noEmbedder);
  assert(wrong.length <= 4, JSON.stringify(wrong));
});

test("the app's own suggestions are understood in every language", async () => {
  const starters = {
    help: "greeting",
    next: "due",
    due: "due",
    grade: "grade",
    hint: "answer",
    summary: "summary",
    practice: "practice",
  };
  const catalogs = globSync(join(import.meta.dirname, "../../../../web/src/features/tutor/*/chat.json"));
  assert(catalogs.length > 1);
  for (const catalog of catalogs) {
    const texts = JSON.parse(readFileSync(catalog, "utf8")) as Record<string, string>;
    for (const [name, expected] of Object.entries(starters)) {
      const message = texts[`chat.starter.${name}`] ?? assert.fail(name);
      const found = await recognizeIntent(message, { ...course.tools(), embedder: builtIn });
      assert.equal(found, expected, `Add "${message}" under [${expected}] in intents.examples.txt.`);
    }
  }
});

test("the topic is what is left without the words of the wish", () => {
  const topics = [
    readMessage("quiz me on nested loops", "practice"),
    readMessage("give me an example of a for loop please", "example"),
    readMessage("can you say that in simpler words?", "simpler"),
    readMessage("Summarize chapter 4", "summary"),
  ].map(({ topic }) => topic);
  assert.deepEqual(topics, ["nested loops", "for loop", "", "4"]);
  assert.equal(readMessage("Explain “star”", "simpler").wish, "answer");
});
