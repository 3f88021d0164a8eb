/** Generated questions: how many each chapter gives, where their keys land, and a sample to read. */
import { chiSquaredDistributionTable, sample, sum } from "simple-statistics";
import { type Random, seededRandom } from "#base/random.ts";
import { type Embedder, noEmbedder } from "#engines/embedder/port.ts";
import { chatModel } from "#engines/language-models/chat-model.ts";
import type { ChatModel } from "#engines/language-models/port.ts";
import { contentOf } from "#slices/question-bank/generation/writing/content-of.ts";
import {
  distractorCount,
  gapMark,
  type Question,
} from "#slices/question-bank/generation/writing/question.ts";
import { writeQuestions } from "#slices/question-bank/generation/writing/write-questions.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import type { Document } from "./course.ts";
import { type Report, table } from "./figures.ts";
import { BadInput } from "./inputs.ts";

export interface ItemOptions {
  /** With a real model, there is only one round, and no test of positions. */
  readonly chat: ChatModel | null;
  /** Questions for the test of positions, or for each chapter with a real model. */
  readonly limit: number | undefined;
  readonly show: boolean;
}

const perChapter = 10;
const sampleSize = 50;
const signal = new AbortController().signal;
const hasFourOptions = ({ distractors }: Question) => distractors.length === distractorCount;

/** Files whose names start with the same number are one chapter. */
export async function evaluateItems(
  documents: readonly Document[],
  embedder: Embedder,
  { chat, limit, show }: ItemOptions,
): Promise<Report> {
  const size = limit ?? (chat === null ? 1_000 : perChapter);
  if (!Number.isInteger(size) || size < 1) throw new BadInput("--limit must be a whole number from 1.");
  const random = seededRandom(1);
  const chapters = [];
  for (const [name, files] of Map.groupBy(documents, ({ id }) => /^(?:.*\/)?\d+/.exec(id)?.[0] ?? id)) {
    const writing = { passages: files.flatMap(passagesOf), asked: [], embedder, random, signal };
    const outcomes = await Array.fromAsync(
      writeQuestions(writing, { chat, count: chat === null ? 50 : size }),
    );
    const written = outcomes.filter((each) => each.kind === "question");
    chapters.push({
      name,
      questions: written.map(({ question }) => question),
      byModel: written.filter(({ model }) => model !== null).length,
      problems: outcomes.flatMap((each) =>
        each.kind === "question" ? [] : each.kind === "dropped" ? each.flaw : each.reason,
      ),
    });
  }
  const choices = chapters.flatMap(({ questions }) => questions).filter(hasFourOptions);
  const positions =
    chat !== null || choices.length === 0
      ? []
      : [
          positionsOf("from the text", choices, size, random),
          positionsOf(
            "by a model that puts the key first",
            await throughKeyFirstModel(choices.slice(0, size), random),
            size,
            random,
          ),
        ];
  const firstTen = chapters.flatMap(({ name, questions }) =>
    questions.slice(0, perChapter).map((each) => ({ ...each, name })),
  );
  const lots = seededRandom(2);
  const drawn = sample(
    firstTen,
    show ? sampleSize : 0,
    () => Buffer.from(lots.bytes(4)).readUInt32BE() / 2 ** 32,
  );
  const yields = chapters.map(({ name, questions, byModel, problems }) => ({
    chapter: name,
    questions: questions.length,
    ...(chat !== null && { byModel, problems }),
  }));
  const text = [
    "## Generated questions",
    ...[yields, positions].filter((rows) => rows.length > 0).map((rows) => table(rows.map(asTexts))),
    ...drawn.map(
      ({ name, text: asked, key, distractors }, at) =>
        `${at + 1}. (${name}) ${asked.replaceAll(/\s+/g, " ")}\n   **${key}** | ${distractors.join(" | ")}`,
    ),
  ];
  return { json: { chapters: yields, positions }, text: text.join("\n\n") };
}

const asTexts = (row: object) =>
  Object.fromEntries(Object.entries(row).map(([name, value]) => [name, [value].flat().join(" ")]));

/** A document as the index would hand it to a job. */
export function passagesOf({ id, title, entries }: Document): IndexedPassage[] {
  return entries.map(({ place, heading, body, markdown = body }) => ({
    sourceId: id,
    title,
    place,
    heading,
    text: body,
    markdown,
  }));
}

/**
 * Pearson's test against the uniform distribution, at 5%. A fair shuffle fails one such test in twenty, so we also repeat
 * it and count the failures.
 */
function positionsOf(written: string, questions: readonly Question[], size: number, random: Random) {
  const limit = chiSquaredDistributionTable[3][0.05];
  const first = shuffled(questions, size, random);
  const repeats = Array.from({ length: 100 }, () => shuffled(questions, size, random));
  return {
    written,
    items: size,
    different: Math.min(size, questions.length),
    ...first,
    limit,
    isUniform: first.chiSquare < limit,
    failuresIn100: repeats.filter(({ chiSquare }) => chiSquare >= limit).length,
  };
}

/** How often the key lands in each place. If there are too few questions, they're used again. */
function shuffled(questions: readonly Question[], size: number, random: Random) {
  const positions = Array.from({ length: size }, (_, at) => questions[at % questions.length] ?? [])
    .flat()
    .map((question) => {
      const content = contentOf(question, random);
      return (content.gaps[0] ?? content).options.findIndex(({ credit }) => credit === 1);
    });
  const keys = [0, 1, 2, 3].map((place) => positions.filter((each) => each === place).length);
  const expected = size / keys.length;
  return { keys, chiSquare: Number(sum(keys.map((count) => (count - expected) ** 2 / expected)).toFixed(2)) };
}

/** Takes questions through all checks as a scripted model's own. It names the key first. */
async function throughKeyFirstModel(questions: readonly Question[], random: Random): Promise<Question[]> {
  const passed: Question[] = [];
  for (const { text, key, distractors, quote, passage } of questions) {
    const chat = chatModel(
      async function* () {
        const lines = [
          `Question: ${text.replace(gapMark, "…")}`,
          `Correct: ${key}`,
          ...distractors.map((each) => `False: ${each}`),
        ];
        yield { type: "text", text: lines.join("\n") };
      },
      { name: "key-first", seesImages: false },
    );
    const { value } = await writeQuestions(
      { passages: [{ ...passage, markdown: quote }], asked: [], embedder: noEmbedder, random, signal },
      { chat, count: 1 },
    ).next();
    if (value?.kind === "question" && value.model !== null) passed.push(value.question);
  }
  return passed;
}
