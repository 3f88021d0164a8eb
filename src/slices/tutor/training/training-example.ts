/** An approved answer as a chat, in the form that fine-tuning tools read. */
import { shareIn, termsOf, wordsOf } from "#engines/prose/wording.ts";
import type { ApprovedAnswer } from "#slices/courses/api.ts";
import type { Redactor } from "#slices/models/api.ts";
import { budgets } from "../explanation/explain.ts";
import { completionFor } from "../explanation/request.ts";
import { questionText, sourcesFrom } from "../explanation/sources.ts";
import { explanationCall } from "../explanation/write.ts";
import type { Excerpt } from "../quotation/excerpts.ts";

export interface TrainingExample {
  readonly messages: readonly { readonly role: "system" | "user" | "assistant"; readonly content: string }[];
}

/** The share of an answer's terms that the question and the course text must have. */
const supportMin = 0.4;
const briefWordsMax = 50;
/** "Hi […]," would teach the model to greet no one. */
const greeting = /^(?:\p{L}+ )?(?:\[…\] ?){1,3}[,!:]\s*/u;
/** Their addresses have the ids of courses, files and people. */
const ownLink = /!?\[([^[\]]*)\]\((?:image:|\/)[^()]*\)/g;

/**
 * The tutor's real prompt, with the course text that it finds for the question. If that text doesn't have the answer,
 * the question stands alone: otherwise the model would learn to ignore its sources.
 */
export function trainingExample(
  approved: ApprovedAnswer,
  excerpts: readonly Excerpt[],
  redactor: Redactor,
): TrainingExample {
  const clean = (text: string) => redactor.blank(text.replaceAll(ownLink, "$1")).replace(greeting, "").trim();
  const [question, answer] = [questionText(clean(approved.question)), clean(approved.answer)];
  const found = sourcesFrom(
    excerpts.filter(({ isFiller }) => !isFiller),
    budgets.small,
  );
  const sources = found.map(({ text }) => ({ text: clean(text) }));
  const known = termsOf([question, ...sources.map(({ text }) => text)].join("\n"));
  const isSupported = sources.length > 0 && shareIn(termsOf(answer), known) >= supportMin;
  const isBrief = wordsOf(answer).length <= briefWordsMax;
  const { system, messages } = completionFor(
    explanationCall({ prompt: "explain", sources, question, isBrief }),
  );
  return {
    messages: [
      { role: "system", content: system },
      { role: "user", content: (isSupported && messages[0]?.text) || question },
      { role: "assistant", content: answer },
    ],
  };
}
