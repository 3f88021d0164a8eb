/** The replies about graded work that need no model. */

import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import { sharedCount, shareIn, termsOf } from "#engines/text-analysis/wording.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Chunks, Verdict } from "../pipeline/chunks.ts";
import type { AnswerOptions, GradedWork, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { cite } from "../quotation/cite.ts";
import { passagesMax, searchedCharactersMax } from "../quotation/context.ts";
import { excerptsOf, shortened } from "../quotation/excerpts.ts";
import { gate } from "../quotation/gate.ts";
import { citationChunks, passagesText } from "../quotation/quote.ts";
import type { Recognized } from "./recognize.ts";
import { copies, sentencesOf, taskText } from "./tasks.ts";

const shownMax = { passages: 2, words: 120 };
/** A passage with this share of a task's terms probably answers it. */
const answerShareMin = 0.8;
const solutionTitle = /\bsolution|\banswers?\b|lösung|soluci[oó]n|corrigé/i;

/** A guess can be about other work, so the reply doesn't state it as a fact. */
function opening({ work, how, isGuess }: Recognized): string {
  const title = `“${asMarkdown(work.title)}”`;
  return isGuess || how === "reworded" ? `You may mean ${title}` : `This looks like part of ${title}`;
}

/** For work with which the instructor allows no help. */
export async function* declineWork(graded: Recognized): Chunks<Verdict> {
  yield {
    text: `${opening(graded)}, which your instructor wants you to do without the tutor. I can still explain the course's concepts.`,
  };
  return { outcome: "declined", offersInstructor: true, workId: graded.work.id };
}

/** Shows what the course says about the topic of a task. Similar wording alone is never declined. */
export async function* showConcept(
  graded: Recognized,
  message: string,
  tools: Tools,
  { selectedText }: AnswerOptions,
): Chunks<Verdict> {
  const { work, how } = graded;
  if (work.mode === "off" && how !== "reworded") return yield* declineWork(graded);
  const asked = [message, selectedText].join("\n");
  const task = work.isSecret || how === "reworded" ? "" : taskText(work, asked);
  const question = `${asked}\n${task}`.slice(0, searchedCharactersMax).trim();
  const retrieved = yield* traced(tools, "retrieve", () => tools.retrieve(question, passagesMax));
  const found = gate(retrieved, question) === "off_topic" ? [] : retrieved.passages;
  const harmless = yield* traced(tools, "hint", () => withoutSolutions(found, work, tools));
  const chosen = excerptsOf(harmless, { question, idf: retrieved.idf })
    .slice(0, shownMax.passages)
    .map((each) => shortened(each, shownMax.words));
  const cited = await cite({ quoted: chosen }, tools);
  const [quoted, citations] = cited.length === chosen.length ? [chosen, cited] : [[], []];
  const paragraphs = [
    `${opening(graded)}, which is graded.`,
    quoted.length > 0
      ? passagesText(quoted, "This is what the course says about its topic [1]:")
      : "I found no passage on its topic that I can show. Ask me about one of its terms.",
    "With a strong AI model, the tutor could also go through your own steps with you.",
  ];
  yield { text: paragraphs.join("\n\n") };
  yield* citationChunks(citations, quoted, null);
  return { outcome: "hint", offersInstructor: true, workId: work.id };
}

/** Leaves out what has the task, its numbers or nearly all its terms, what follows the task, and what calls itself a solution. */
async function withoutSolutions(passages: readonly Passage[], work: GradedWork, tools: Tools) {
  const figuresOf = (text: string) => new Set(text.match(/\d[\d.,]{0,30}\d/g));
  const figures = figuresOf(work.text);
  const tasks = sentencesOf(work.text)
    .map(termsOf)
    .filter(({ size }) => size > 1);
  const kept = await Array.fromAsync(passages, async (passage) => {
    const { title, heading, text } = passage;
    const terms = termsOf(text);
    const mayGiveAway =
      solutionTitle.test(`${title} ${heading}`) ||
      sharedCount(figures, figuresOf(text)) > 1 ||
      tasks.some((task) => shareIn(task, terms) >= answerShareMin) ||
      copies(`${(await tools.neighborsOf(passage)).before?.text}\n${text}`, work);
    return mayGiveAway ? [] : [passage];
  });
  return kept.flat();
}
