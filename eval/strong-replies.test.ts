/**
 * Good replies arrive whole. They are model-written from the prompts alone, without knowing our checks, and are replayed.
 * So they test our code, and say nothing about a model that a school connects.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import test from "node:test";
import { z } from "zod";
import { noEmbedder } from "#engines/embedder/port.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { wordsOf } from "#engines/text-analysis/wording.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { answer } from "#slices/tutor/answer.ts";
import { promptOf } from "#slices/tutor/explanation/testing.ts";
import type { Turn } from "#slices/tutor/pipeline/tools.ts";
import { citationsValid } from "./answers.ts";
import { openCourse } from "./course.ts";
import { readEntries, readJsonLines } from "./inputs.ts";

const Line = z.object({
  question: z.string(),
  isFollowUp: z.boolean(),
  replies: z.record(z.string(), z.string()),
});
const chapters = {
  "01-the-size-of-the-earth.md": "The size of the Earth, with a stick",
  "02-light-as-a-messenger.md": "Light as a messenger",
};
const withoutCitations = (text = "") => wordsOf(text.replaceAll(/\[[P\d, ]{1,20}\]/g, " "));

test("simpler words, examples, calculations and other languages arrive whole, with their sources", async (t) => {
  const documents = await Array.fromAsync(Object.entries(chapters), async ([id, title]) => ({
    id,
    title,
    entries: await readEntries(join(import.meta.dirname, "../src/app/demo/content/sky", id)),
  }));
  await using course = await openCourse("Measuring the Sky", documents, noEmbedder);
  const server = await startModelServer();
  t.after(() => server.close());
  const tools = { ...course.tools(), chat: server.model(), can: () => true };
  let history: Turn[] = [];
  for (const { question, isFollowUp, replies } of await readJsonLines(
    join(import.meta.dirname, "sets/strong-replies.jsonl"),
    Line,
  )) {
    if (!isFollowUp) history = [];
    server.reply = (request) => replies[promptOf(request)] ?? { status: 400 };
    const whole = wholeAnswer(
      await Array.fromAsync(answer(question, tools, { courseTitle: "Measuring the Sky", history })),
    );
    assert.deepEqual(withoutCitations(whole.explanation), withoutCitations(replies.teach), question);
    assert.deepEqual([whole.verdict?.isChecked, whole.flags], [true, []], question);
    assert.deepEqual(new Set(citationsValid(whole, documents)), new Set([true]), question);
    history.push({ ...whole, question, answer: whole.text });
  }
});
