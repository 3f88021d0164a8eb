/** Works out what a message refers to: the selected text, the attachment, the last question or the open page. */
import { partsOf } from "#engines/text-analysis/parts.ts";
import { shareIn, termsOf } from "#engines/text-analysis/wording.ts";
import type { Retrieved } from "#slices/search/api.ts";
import type { Outcome } from "../pipeline/chunks.ts";
import type { AnswerOptions, Message, Tools, Turn } from "../pipeline/tools.ts";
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
  /** Whether it adds no topic of its own, like "An example, please". */
  readonly isSameTopic?: boolean;
}

export const passagesMax = 15;
/** A common term is used in many passages and defined in one. */
const passagesForDefinitionMax = 40;
/** The embedding model reads no further. */
const searchedCharactersMax = 1_000;
/** A question with more words of its own needs no context. */
const followUpTermsMax = 4;
const completeCoverageMin = 0.9;
const errorWordsShareMin = 0.2;
/** Hints are left out, or a later question could build on the graded task. */
const aboutSubject: readonly (Outcome | undefined)[] = ["quoted", "written", "closest", "outside"];

/** The earlier turns about the subject, oldest first. */
export function subjectTurns({ history = [] }: Pick<AnswerOptions, "history">): Turn[] {
  return history.filter(({ verdict }) => aboutSubject.includes(verdict?.outcome));
}

/** Searches for a message alone if it can stand alone, and with its context otherwise. */
export async function searchInContext(
  message: Message,
  tools: Tools,
  options: AnswerOptions,
): Promise<Found> {
  async function search(text: string): Promise<Found> {
    const question = text.slice(0, searchedCharactersMax).trim();
    const namesTerm = [...askedNames(question), ...namedErrors(question)].length > 0;
    const retrieved = await tools.retrieve(question, namesTerm ? passagesForDefinitionMax : passagesMax);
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
  if (isSameTopic) return { ...(await search(context)), follows, isSameTopic };

  const alone = await search(asked);
  const standsAlone = gate(alone.retrieved, alone.question) === "answer";
  if (own.length > followUpTermsMax) return alone;
  if (standsAlone && (!isDependent || isCompleteQuestion(message.text))) return alone;
  const together = await search(`${asked} (${named || context})`);
  if (!isAboutTopic({ own, isDependent, topic: named || context }, alone, together)) return alone;
  // Vague words, as in "Do I always need it?", only blur the topic.
  const isBlurred = own.length <= 2 && gate(together.retrieved, together.question) !== "answer";
  return { ...(isBlurred ? await search(named || context) : together), follows };
}

interface Candidate {
  readonly own: readonly string[];
  readonly isDependent: boolean;
  readonly topic: string;
}

/** "Is it raining?" only looks like a follow-up. A real one has some words that the course has too. */
function isAboutTopic({ own, isDependent, topic }: Candidate, alone: Found, together: Found): boolean {
  const onTopic = together.retrieved.passages
    .slice(0, 3)
    .map(({ heading, text }) => termsOf(`${heading} ${text}`))
    .filter((terms) => subjectTerms(topic).some((term) => terms.has(term)));
  if (onTopic.some((terms) => own.every((term) => terms.has(term)))) return true;
  const related = own.filter((term) => onTopic.some((terms) => terms.has(term))).length;
  if (!isDependent) return related > own.length / 2;
  const { coverage } = alone.retrieved;
  if (related === 0 && coverage === 0) return false;
  // It lacks a topic, unless it's long and one passage has all of it.
  return own.length < followUpTermsMax || coverage < completeCoverageMin;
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
