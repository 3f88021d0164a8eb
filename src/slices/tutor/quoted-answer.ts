/** The path without a chat model, or with a small one: a router and the gate decide, and the tutor quotes. */

import { ModelFailure } from "#engines/language-models/port.ts";
import { fallBack, withModel } from "./explanation/answering.ts";
import { explain, wouldExplain } from "./explanation/explain.ts";
import { withPhotoRead } from "./explanation/sources.ts";
import { isRemarkOnWork, type Recognized, workAskedAbout, workWithWords } from "./hints/recognize.ts";
import { showConcept } from "./hints/show-concept.ts";
import { taskText } from "./hints/tasks.ts";
import { isOneOf, readMessage, recognizeIntent, smallTalk } from "./intents/intent.ts";
import { answerSmallTalk } from "./intents/replies.ts";
import { tellFacts } from "./intents/school-facts.ts";
import { cached } from "./pipeline/cached.ts";
import type { Chunk, Chunks, Verdict } from "./pipeline/chunks.ts";
import {
  type AnswerOptions,
  canExplain,
  type Message,
  schoolTopics,
  type Tools,
  wishes,
} from "./pipeline/tools.ts";
import { traced } from "./pipeline/trace.ts";
import { passagesMax, subjectTurns } from "./quotation/context.ts";
import { type Evidence, findEvidence, plainQuestion } from "./quotation/evidence.ts";
import { openPlace } from "./quotation/open-place.ts";
import { placeNamedIn } from "./quotation/place-names.ts";
import { pointToMaterials } from "./quotation/point-to-materials.ts";
import { offerPractice } from "./quotation/practice.ts";
import { currentProblem, hasOwnTopic, helpWithProblem } from "./quotation/problem-help.ts";
import { questionsIn } from "./quotation/question.ts";
import { type Quotation, quote } from "./quotation/quote.ts";

/** What the tutor has said without a model. Only a question about the subject has a quotation. A small model needs the message too. */
interface FirstReply {
  readonly verdict: Verdict;
  readonly message?: Message;
  readonly quotation?: Quotation;
}

/** Replies without a model, or has a small one explain what was found. A small model gets no graded work, because it can't review. */
export async function* quotedAnswer(text: string, tools: Tools, given: AnswerOptions): Chunks<Verdict> {
  const hasModel = canExplain(tools, given);
  const read =
    hasModel &&
    given.photo &&
    tools.can?.("resist") &&
    (yield* withModel({ tools, options: given }, withPhotoRead));
  const options = read && !(read instanceof ModelFailure) ? read : given;
  const { held, result: first } = yield* heldBack(firstReply(text, tools, options));
  if ("work" in first) return yield* showConcept(first, text, tools, options);
  const { verdict, message, quotation } = first;
  if (hasModel && message && quotation && (await wouldExplain(quotation, tools, options))) {
    const written = yield* withModel({ tools, options }, (answering) =>
      explain(answering, message, quotation),
    );
    if (!(written instanceof ModelFailure)) return written;
    yield fallBack(written);
  }
  yield* held;
  return verdict;
}

/** Only passes on the stages of a reply, because a model may write in its place. */
async function* heldBack<Result>(reply: Chunks<Result>): Chunks<{ held: Chunk[]; result: Result }> {
  const held: Chunk[] = [];
  for (;;) {
    const step = await reply.next();
    if (step.done) return { held, result: step.value };
    if (step.value.stage) yield step.value;
    else held.push(step.value);
  }
}

/** Everything that needs no chat model. For graded work, it says nothing and returns that work. */
async function* firstReply(
  text: string,
  tools: Tools,
  options: AnswerOptions,
): Chunks<FirstReply | Recognized> {
  const intent = yield* traced(tools, "route", () => recognizeIntent(text, tools), String);
  // "Help" or "I'm lost" next to a text is about that text.
  const isAboutText = Boolean(options.selectedText || options.attachmentText || options.photo);
  const place = isAboutText || intent === "practice" ? null : placeNamedIn(text);
  const problem = isAboutText || place !== null ? undefined : await currentProblem(tools, options);
  // "I'm lost" right after an answer refers to that answer. With a practice problem, it and "Where do I start?" refer to the problem.
  const isStuck = problem
    ? intent === "lost" || intent === "overview"
    : intent === "lost" && subjectTurns({ history: options.history?.slice(-1) }).length > 0;
  if (
    isOneOf(smallTalk, intent) &&
    place === null &&
    !isStuck &&
    !(isAboutText && (intent === "greeting" || intent === "lost"))
  )
    return { verdict: yield* answerSmallTalk(intent, tools, options) };
  // "Next slide" sounds like "next class".
  const told =
    isOneOf(schoolTopics, intent) && !place?.step ? yield* tellFacts(intent, text, tools, options) : null;
  if (told !== null) return { verdict: told };

  const graded = await workAskedAbout(text, tools, options);
  if (place !== null && (graded === null || graded.isGuess)) {
    const opened = yield* openPlace({ ...place, text, mayBeGraded: graded !== null }, tools, options);
    if (opened !== null) return { verdict: opened.verdict, quotation: opened };
  }
  if (graded?.how === "named" && !isAboutText && isRemarkOnWork(text))
    return { verdict: yield* answerSmallTalk("lost", tools, options) };
  if (graded !== null) return graded;
  const message: Message = isStuck
    ? { text, wish: "simpler", topic: "" }
    : readMessage(text, isOneOf(wishes, intent) ? intent : "answer");
  if (message.wish === "practice") return { verdict: yield* offerPractice(message, tools, options) };
  if ((message.wish === "summary" || message.wish === "plan") && !isAboutText) {
    const verdict = yield* pointToMaterials(message, tools, options);
    if (verdict !== null) return { verdict };
  }
  const searching = { ...tools, retrieve: cached(tools.retrieve) };
  if (problem && message.wish !== "summary" && !(await hasOwnTopic(message, searching, options))) {
    const help = yield* helpWithProblem(problem, tools, options);
    return { verdict: help.verdict, quotation: help };
  }
  const quotation = yield* quoteCourse(message, searching, options);
  return "work" in quotation ? quotation : { verdict: quotation.verdict, message, quotation };
}

/** Quotes what the course says on each question in the message. Returns graded work if only that has its words. */
async function* quoteCourse(
  message: Message,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Quotation | Recognized> {
  const [first = "", ...others] = message.wish === "answer" ? questionsIn(message.text) : [];
  let evidence = yield* findEvidence(others.length > 0 ? plainQuestion(first) : message, tools, options);
  const work = evidence.gate === "off_topic" ? workWithWords(message.text, options) : undefined;
  if (work !== undefined) {
    if (work.mode !== "full") return { work, how: "reworded" };
    const retrieved = await tools.retrieve(evidence.question, passagesMax, taskText(work, message.text));
    evidence = { ...evidence, retrieved, gate: "closest" };
  }
  const verdict = { outcome: "quoted", offersInstructor: false } as const;
  const history = [{ question: evidence.question, answer: "", verdict }];
  const more: Evidence[] = [];
  for (const other of others)
    more.push(yield* findEvidence(plainQuestion(other), tools, { ...options, history }));
  return yield* quote(evidence, tools, options, more);
}
