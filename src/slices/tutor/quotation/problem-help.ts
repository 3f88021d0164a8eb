/** After a practice problem, "How do I start?" is about that problem. The reply quotes what the course says on its topic. */

import { sharedCount, shinglesOf } from "#engines/text-analysis/wording.ts";
import { matchingWords, type Passage } from "#slices/search/api.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import { type AnswerOptions, type Message, problemKind, type Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { cite } from "./cite.ts";
import { passagesMax, searchAlone, searchedCharactersMax } from "./context.ts";
import type { Evidence } from "./evidence.ts";
import { wholeExcerpt } from "./excerpts.ts";
import { isFollowUp } from "./follow-up.ts";
import { gate, missingName } from "./gate.ts";
import { askedNames, refersBack, subjectTerms } from "./question.ts";
import { type Quotation, quote } from "./quote.ts";

/** Without stop words, as in "Which formula applies?" */
const vagueWordsMax = 2;
/** A passage with a run of this many words from the problem is probably its sheet. */
const copiedWords = 10;

/** The problem that the last reply cited, or else the open one, if the student may still read it. */
export async function currentProblem(
  tools: Tools,
  { history, problemId }: AnswerOptions,
): Promise<Passage | undefined> {
  const last = history?.findLast(({ verdict }) => verdict?.outcome !== "small_talk");
  const id = last?.citations?.find(({ kind }) => kind === problemKind)?.sourceId ?? problemId;
  return id === undefined ? undefined : (await tools.problems?.())?.find(({ sourceId }) => sourceId === id);
}

/** Whether a message seems to bring up something other than the problem. */
export async function hasOwnTopic(
  { text, topic: question }: Message,
  tools: Tools,
  options: AnswerOptions,
): Promise<boolean> {
  if (subjectTerms(question).length === 0) return false;
  const found = await searchAlone(question, tools, options);
  const retrieved = { ...found, passages: found.passages.slice(0, passagesMax) };
  if (askedNames(question).length > 0 && missingName(question, retrieved) === undefined) return true;
  const words = matchingWords(question, question, retrieved.language);
  if (words.length <= vagueWordsMax && gate(retrieved, question) !== "answer") return false;
  return !isFollowUp({ alone: { question, retrieved }, surroundings: [], isDependent: refersBack(text) });
}

/** Cites the problem again, so that the next message has it too. */
export async function* helpWithProblem(
  problem: Passage,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Quotation> {
  tools.noteSources?.([problem]);
  const evidence = yield* traced(tools, "retrieve", () => evidenceFor(problem, tools));
  const quotation = yield* quote(evidence, tools, options);
  for (const citation of await cite({ quoted: wholeExcerpt(problem) }, tools)) {
    yield { citation: { ...citation, number: quotation.citations.length + 1 } };
    yield { link: { label: "Open the problem", path: citation.path } };
  }
  // A stored verdict is still shown after its problem is withdrawn, so it must not have the problem's text.
  return { ...quotation, evidence: null, verdict: { ...quotation.verdict, searchedFor: problem.title } };
}

async function evidenceFor({ text, title }: Passage, tools: Tools): Promise<Evidence> {
  const question = text.slice(0, searchedCharactersMax);
  const found = await tools.retrieve(question, passagesMax);
  const runs = shinglesOf(question, copiedWords);
  const passages = found.passages.filter(
    (each) => sharedCount(runs, shinglesOf(each.text, copiedWords)) === 0,
  );
  return {
    asked: question,
    question,
    retrieved: { ...found, passages },
    wish: "answer",
    gate: "closest",
    follows: title,
    isSameTopic: true,
  };
}
