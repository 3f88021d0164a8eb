/** The questions of a game: how they are frozen, shown and scored. The key and the scoring are the question bank's. */
import { present } from "#base/assert.ts";
import type { Database } from "#engines/store/port.ts";
import { parseShortText } from "#shared/text/short-text.ts";
import {
  escapeMarkdown,
  type ItemContent,
  type ItemResponse,
  isBlank,
  itemVersions,
  type Keys,
  lacksKey,
  responseProblem,
  scoreWithoutMath,
  show,
  type Variant,
  variantOf,
  withCorrectedKey,
} from "#slices/question-bank/api.ts";
import { type GamePoll, type GameSettings, optionsMax } from "../schema.ts";
import type { FrozenItem, FrozenQuestion } from "../stored-values.ts";
import { type GameAnswer, type GameQuestion, type GameReveal, playableTypes } from "./views.ts";

export interface Question {
  readonly shown: GameQuestion;
  /** Has the key. Null for polls and word clouds. */
  readonly variant: Variant | null;
  /** The function that gives answer keys. Without it, nothing is revealed. */
  readonly keys?: Keys;
}

export const isItem = (question: FrozenQuestion): question is FrozenItem => "itemId" in question;

const playableType = ({ type }: ItemContent) => playableTypes.find((each) => each === type);

const typeOfGap = { dropdown: "single_choice", text: "short_text", number: "numeric", math: "math" } as const;

/** A text with one gap, as most generated questions are, becomes a question with a blank and the gap's key. */
export function withoutSingleGap(content: ItemContent): ItemContent {
  const [gap, second] = content.gaps;
  if (gap === undefined || second !== undefined || content.type === "steps") return content;
  const { id, kind, weight: _weight, ...key } = gap;
  const text = content.text.replace(`[[${id}]]`, "___");
  return { ...content, ...key, type: typeOfGap[kind], text, gaps: [] };
}

/** Whether a game can ask this item. */
export function isPlayable(content: ItemContent): boolean {
  const asked = withoutSingleGap(content);
  return playableType(asked) !== undefined && asked.options.length <= optionsMax;
}

/** Loads the questions. They only reveal their answers with `keys`. */
export async function loadQuestions(
  database: Database,
  frozen: readonly FrozenQuestion[],
  keys: Keys = null,
): Promise<Question[]> {
  const items = await itemVersions(database, frozen.filter(isItem));
  const corrections = await itemVersions(
    database,
    frozen
      .filter(isItem)
      .flatMap(({ itemId, keyVersion }) => (keyVersion ? { itemId, version: keyVersion } : [])),
  );
  const next = (list: typeof items) =>
    withoutSingleGap(present(list.shift(), "each item was loaded").content);
  return frozen.map((question) => {
    if (!isItem(question)) return pollQuestion(question);
    const { seed, keyVersion } = question;
    const seen = next(items);
    const corrected = keyVersion ? withCorrectedKey({ seen, newer: next(corrections), seed }) : null;
    return itemQuestion(corrected ?? seen, seed, keys);
  });
}

/** The question for a playable item. */
export function itemQuestion(content: ItemContent, seed: number, keys: Keys = null): Question {
  const variant = variantOf(withoutSingleGap(content), seed);
  const { text, options, unit, needsUnit, significantFigures } = show(variant, { shuffle: true });
  const type = present(playableType(variant), "games only have playable items");
  return {
    shown: {
      type,
      text,
      options,
      unit,
      needsUnit,
      ...(significantFigures !== undefined && { significantFigures }),
    },
    variant,
    keys,
  };
}

/** The question for a poll or a word cloud. */
export function pollQuestion({ type, text, options }: Omit<GamePoll, "isFirst">): Question {
  const listed = options.map((option, at) => ({ id: `${at + 1}`, text: option }));
  // It was typed on one line without a preview, so it follows the rule for short texts, like its options.
  const markdown = parseShortText(text)
    .map((part) => (part.kind === "text" ? escapeMarkdown(part.text) : part.source))
    .join("");
  return { shown: { type, text: markdown, options: listed, unit: "", needsUnit: false }, variant: null };
}

/** The time for a question without accommodations, or null for no limit. */
export function timeLimitMs({ shown }: Question, { seconds }: Pick<GameSettings, "seconds">): number | null {
  const isSlow = shown.options.length === 0 || shown.type === "ordering";
  return seconds === null ? null : seconds * (isSlow ? 2_000 : 1_000);
}

export const asResponse = (answer: GameAnswer): ItemResponse => ({ ...answer, parts: [], fileIds: [] });

/** Why this isn't an answer to the question, or null. */
export function answerProblem({ shown, variant }: Question, answer: GameAnswer): string | null {
  if (isBlank(asResponse(answer))) return "Give an answer first.";
  if (variant !== null) return responseProblem(variant, asResponse(answer));
  const { optionIds, text } = answer;
  if (shown.type === "word_cloud") return optionIds.length === 0 ? null : "Type a word.";
  const isOneOption = optionIds.length === 1 && shown.options.some(({ id }) => id === optionIds[0]);
  return isOneOption && text === "" ? null : "Choose one of the options.";
}

/** The share of the credit from 0 to 1, or null if the answer wasn't understood, and its feedback. */
export function checkAnswer(
  variant: Variant,
  answer: GameAnswer,
): { fraction: number | null; feedback: string } {
  const { fraction, feedback, parts } = scoreWithoutMath(variant, asResponse(answer));
  const texts = [...parts.map((part) => part.feedback), feedback].filter((text) => text !== "");
  // A key that can't be calculated isn't the player's fault. Games never take points away.
  const share = fraction ?? (lacksKey(variant) ? 1 : null);
  return { fraction: share && Math.max(0, share), feedback: texts.join("\n\n") };
}

/** The correct answer and its explanation. */
export function revealKey({ variant, keys = null }: Question): Omit<GameReveal, "distribution"> {
  if (variant === null || keys === null) return { solution: null, explanation: "" };
  const { response, feedback } = keys(variant);
  return { solution: { optionIds: response.optionIds, text: response.text }, explanation: feedback };
}
