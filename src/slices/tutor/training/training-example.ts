/** An approved answer as a chat, in the form that fine-tuning tools read. */

import type { ApprovedAnswer } from "#contributions/approved-answers.ts";
import { shareIn, termsOf } from "#engines/text-analysis/wording.ts";
import type { Redactor } from "#slices/language-models/api.ts";
import { explanationCall } from "../explanation/explain.ts";
import { completionFor } from "../explanation/request.ts";
import { plainSources, questionText } from "../explanation/sources.ts";
import { choose } from "../quotation/choose.ts";
import type { Excerpt } from "../quotation/excerpts.ts";

export interface TrainingExample {
  readonly messages: readonly { readonly role: "system" | "user" | "assistant"; readonly content: string }[];
}

/** The share of an answer's terms that the question and the course text must have. */
const supportMin = 0.4;
/** "Hi […]," would teach the model to greet no one. */
const greeting = /^(?:\p{L}+ )?(?:\[…\] ?){1,3}[,!:]\s*/u;
/**
 * Links and images that point into Lyceum. Only their text is kept, because their addresses have the ids of courses, files and
 * people.
 */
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
  const sources = clean(plainSources(choose([excerpts]).quoted));
  const known = termsOf(`${question}\n${sources}`);
  const isSupported = sources.length > 0 && shareIn(termsOf(answer), known) >= supportMin;
  const { system, messages } = completionFor(explanationCall({ prompt: "explain", sources, question }));
  return {
    messages: [
      { role: "system", content: system },
      { role: "user", content: (isSupported && messages[0]?.text) || question },
      { role: "assistant", content: answer },
    ],
  };
}
