/** Works out what a message refers to: the selected text, the attachment, the last reply or the open page. */

import { partsOf } from "#engines/text-analysis/parts.ts";
import { shareIn, termsOf } from "#engines/text-analysis/wording.ts";
import type { Retrieved } from "#slices/search/api.ts";
import type { Outcome } from "../pipeline/chunks.ts";
import type { AnswerOptions, Message, OutlineEntry, Tools, Turn } from "../pipeline/tools.ts";
import { isFollowUp, rankFollowUp, rankSameTopic, surroundingsOf } from "./follow-up.ts";
import { gate } from "./gate.ts";
import {
  askedNames,
  comparedWith,
  errorLine,
  goesOn,
  isCompleteQuestion,
  namedErrors,
  refersBack,
  statesOwnTopic,
  subjectTerms,
} from "./question.ts";

export interface Found {
  /** What was searched for: with what it refers to, and without typos. */
  readonly question: string;
  readonly retrieved: Retrieved;
  /** The earlier question that it builds on, if it's a follow-up. */
  readonly follows?: string | undefined;
  /** What a follow-up adds to that question. It chooses the sentence to highlight. */
  readonly addition?: string;
  /** Whether it adds no topic of its own, like "An example, please". */
  readonly isSameTopic?: boolean;
}

export const passagesMax = 15;
/** How many passages to search for a definition. A common term is used in many passages and defined in only one. */
const passagesForDefinitionMax = 40;
/** The embedding model reads no further. */
export const searchedCharactersMax = 1_000;
/** How many passages to search for a follow-up. Many are needed, because its few words appear all over the course. */
const candidatesMax = 60;
const errorWordsShareMin = 0.2;
/** Hints are left out, or a later question could build on the graded task. */
const aboutSubject: readonly (Outcome | undefined)[] = ["quoted", "written", "closest", "outside"];

/** The earlier turns about the subject, oldest first. */
export function subjectTurns({ history = [] }: Pick<AnswerOptions, "history">): Turn[] {
  return history.filter(({ verdict }) => aboutSubject.includes(verdict?.outcome));
}

/** The material that is open, or else the one that was cited last. Empty if the outline doesn't have it. */
export function currentMaterial(outline: readonly OutlineEntry[], options: AnswerOptions): OutlineEntry[] {
  const id = options.materialId ?? subjectTurns(options).at(-1)?.citations?.[0]?.sourceId;
  return outline.filter(({ materialId }) => materialId === id);
}

/** Searches for a message alone if it can stand alone, and with its context otherwise. */
export async function searchInContext(
  message: Message,
  tools: Tools,
  options: AnswerOptions,
): Promise<Found> {
  async function search(text: string, limit = limitFor(text)): Promise<Found> {
    const question = text.slice(0, searchedCharactersMax).trim();
    const retrieved = await tools.retrieve(question, limit);
    return { question: retrieved.corrected ?? question, retrieved };
  }
  const error = errorLine(message.text);
  if (error !== undefined) return searchError(error, search);
  const asked = message.topic.slice(0, searchedCharactersMax);
  const own = subjectTerms(asked);
  const isDependent =
    (refersBack(message.text) && !statesOwnTopic(message.text)) ||
    (goesOn(message.text) && askedNames(asked).length === 0);
  const isSameTopic = own.length === 0 || (message.wish === "simpler" && refersBack(message.text));
  const shown = options.selectedText || options.attachmentText;
  if (shown && isSameTopic) return { ...(await search(shown)), isSameTopic };
  if (shown) return search(askedNames(asked).length > 0 && !isDependent ? asked : `${asked} ${shown}`);

  const turns = /\bthis (?:page|chapter|material|document)\b/i.test(message.text)
    ? []
    : subjectTurns(options);
  const last = turns.at(-1);
  const follows = last?.verdict?.searchedFor ?? last?.question;
  const context = follows ?? (await openTitle(tools, options));
  if (context === undefined) return search(asked);
  // After another follow-up, the topic is still what that one referred to.
  const named = / \(([^()]{1,200})\)$/.exec(context)?.[1] ?? askedNames(context).join(", ");
  const heading = last?.citations?.[0]?.heading.split(" › ").at(-1);
  const whole = comparedWith(asked, named || heading || context);
  if (whole !== undefined) return { ...(await search(whole)), follows };

  function withBest(found: Found, ranked = found.retrieved.passages): Found {
    const passages = ranked.slice(0, limitFor(found.question));
    tools.noteSources?.(passages);
    return { ...found, retrieved: { ...found.retrieved, passages } };
  }
  const surroundings = await surroundingsOf(last, tools);
  if (isSameTopic) {
    const again = await search(context);
    return { ...withBest(again, rankSameTopic(again, surroundings)), follows, isSameTopic };
  }
  const alone = await search(asked, candidatesMax);
  const isAnswered = ({ retrieved, question }: Found) => gate(retrieved, question) === "answer";
  const candidate = {
    alone,
    surroundings,
    isDependent: isDependent && !(isAnswered(alone) && isCompleteQuestion(message.text)),
  };
  // An open material, or an earlier part of the same message, says less about the topic than a reply does.
  const standsAlone =
    surroundings.length === 0 &&
    !candidate.isDependent &&
    (isAnswered(alone) || alone.retrieved.coverage === 0);
  if (standsAlone || !isFollowUp(candidate)) return withBest(alone);
  const together = await search(`${asked} (${named || context})`, candidatesMax);
  // Vague words, as in "Do I always need it?", only blur the topic for the gate.
  const { retrieved } = isAnswered(together) ? together : await search(named || context);
  const found = { ...together, retrieved: { ...retrieved, idf: together.retrieved.idf } };
  return { ...withBest(found, rankFollowUp(candidate, together, last)), follows, addition: alone.question };
}

/** The search that `searchInContext` usually starts with, so that a cache can answer one of the two. */
export function searchAlone(text: string, tools: Tools, options: AnswerOptions): Promise<Retrieved> {
  const limit = subjectTurns(options).length > 0 ? candidatesMax : limitFor(text);
  return tools.retrieve(text.slice(0, searchedCharactersMax).trim(), limit);
}

function limitFor(text: string): number {
  const question = text.slice(0, searchedCharactersMax).trim();
  return [...askedNames(question), ...namedErrors(question)].length > 0
    ? passagesForDefinitionMax
    : passagesMax;
}

/**
 * The place that explains this very error, or else the topic that its message is about. The name of an error alone
 * finds every list of errors, and the student's own names in quotation marks find nothing.
 */
async function searchError(line: string, search: (text: string) => Promise<Found>): Promise<Found> {
  const general = line.replace(/(?<=(?:name|variable|attribute) )'\w{1,60}' ?|(?<=Error: )'\w{1,60}'$/, "");
  const [name = ""] = namedErrors(general);
  const description = general.slice(general.indexOf(":") + 1).trim();
  const whole = await search(general.replace(/:\s{0,9}$/, ""));
  // "Index" is in every mention of an IndexError.
  const wanted = termsOf(description).difference(termsOf(general.slice(0, general.indexOf(":"))));
  const isExplained = whole.retrieved.passages
    .flatMap(({ markdown }) => partsOf(markdown))
    .filter(({ text }) => namedErrors(text).includes(name))
    .some(
      ({ kind, terms }) =>
        kind === "row" || wanted.size === 0 || shareIn(wanted, new Set(terms)) >= errorWordsShareMin,
    );
  if (isExplained || description === "") return whole;
  const byTopic = await search(description);
  return gate(byTopic.retrieved, description) === "answer" ? byTopic : whole;
}

async function openTitle(tools: Tools, { materialId }: AnswerOptions): Promise<string | undefined> {
  if (materialId === undefined) return undefined;
  return (await tools.outline()).find((entry) => entry.materialId === materialId)?.title;
}
