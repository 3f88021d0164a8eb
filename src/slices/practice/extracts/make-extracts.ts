/** Makes questions and flashcards from the passages of one material, in its own words and without a chat model. */
import { hash } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import { plainInlineText } from "#base/plain-text.ts";
import { seededRandom } from "#base/random.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import { definedTermsIn } from "#engines/prose/defined-terms.ts";
import { spread } from "#engines/prose/focus.ts";
import { capitalized, statementsOf } from "#engines/prose/statements.ts";
import { contentOfQuestion, excerptOf, gapMark, questionsFromText } from "#slices/items/api.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import type { PracticeExtractsTable } from "../tables.ts";

export type NewExtract = Omit<PracticeExtractsTable, "course_id" | "material_id" | "position">;

const sentenceLengthMax = 400;
/** As long as a gap in an excerpt, so that a question is recognized when it's copied into the bank. */
const blank = "\\_\\_\\_";

const idOf = (kind: NewExtract["kind"], text: string) =>
  hash("sha256", `${kind}:${text.toLowerCase()}`).slice(0, 32);

/** A card for each term that the author marked or named, with the first sentence that explains it. */
export async function makeCards(
  passages: readonly IndexedPassage[],
  countMax: number,
): Promise<NewExtract[]> {
  const cards = new Map<string, NewExtract>();
  for (const passage of passages) {
    await setImmediate();
    const { heading, place } = passage;
    for (const { markdown, quote, standsAlone } of statementsOf(passage)) {
      if (!standsAlone || markdown.length > sentenceLengthMax) continue;
      for (const { term, meaning } of definedTermsIn(markdown).filter(({ isMarked }) => isMarked)) {
        const prompt = plainInlineText(capitalized(term));
        const id = idOf("card", prompt);
        const content = meaning === null ? markdown : `${capitalized(meaning)}.`;
        if (!cards.has(id)) cards.set(id, { id, kind: "card", prompt, content, quote, heading, place });
      }
    }
  }
  return spread([...cards.values()], countMax);
}

/** The best questions that the text gives. The same text always gives the same ones. */
export async function makeQuestions(
  passages: readonly IndexedPassage[],
  countMax: number,
  tools: { readonly embedder: Embedder; readonly signal: AbortSignal },
): Promise<NewExtract[]> {
  const random = seededRandom(1);
  const questions = new Map<string, NewExtract>();
  for await (const question of questionsFromText({ ...tools, passages, asked: [], random })) {
    const { text, key, quote, distractors, passage } = question;
    // On a phone, options are easier to tap than a menu in the middle of a sentence.
    const asked =
      distractors.length === 0 ? question : { ...question, isGap: false, text: text.replace(gapMark, blank) };
    const id = idOf("question", `${text}\n${key}`);
    questions.set(id, {
      id,
      kind: "question",
      prompt: excerptOf(contentOfQuestion(question, random)),
      // The explanation is the sentence itself, which the student gets as the passage.
      content: JSON.stringify(contentOfQuestion({ ...asked, explanation: "" }, random)),
      quote,
      heading: passage.heading,
      place: passage.place,
    });
    if (questions.size >= countMax) break;
  }
  return [...questions.values()];
}
