/** The web search. It only gets the student's own words, so nothing that a model has read can leave in it. */

import { withoutInjections } from "#engines/language-models/untrusted.ts";
import type { WebResult } from "#engines/web-search/port.ts";
import type { OutsideSource } from "../pipeline/chunks.ts";
import type { AnswerOptions, Tools } from "../pipeline/tools.ts";
import type { Answering } from "./answering.ts";
import { questionText } from "./sources.ts";

const webMax = { results: 4, questionCharacters: 300, characters: 750, quoteCharacters: 300 };

/** Never for a question that is about the student's own file, may show distress, or follows a lookup of their records. */
export function maySearchWeb(
  { webSearch, can }: Tools,
  { switches, attachmentText, photo, followsPersonalTurn, distress }: AnswerOptions,
): boolean {
  const isPersonal =
    attachmentText || photo || followsPersonalTurn || distress?.distress || distress?.isSuspected;
  return Boolean(webSearch && switches?.web_search && !isPersonal && can?.("resist"));
}

/** The first results, as a model may read them. */
export async function searchWeb({ model, tools }: Answering, question: string): Promise<WebResult[]> {
  const query = questionText(question).slice(0, webMax.questionCharacters);
  return ((await tools.webSearch?.(query, model.signal)) ?? [])
    .slice(0, webMax.results)
    .map((result) => ({ ...result, text: withoutInjections(result.text.slice(0, webMax.characters)) }));
}

/** A result as the student gets it. */
export function outsideSource({ title, url, text }: WebResult, number: number): OutsideSource {
  const [quote = ""] = text.slice(0, webMax.quoteCharacters).split("\n");
  return { number, title, url, quote };
}
