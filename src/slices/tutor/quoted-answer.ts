/** The path without a chat model, or with a small one: a router and the gate decide, and the tutor quotes. */

import { afterQuotation } from "./explanation/answering.ts";
import {
  type Explaining,
  explain,
  explainFromWeb,
  type Foreign,
  maySearchWeb,
} from "./explanation/explain.ts";
import { mayRead, questionText } from "./explanation/sources.ts";
import { translatedQuestion } from "./explanation/understand.ts";
import { unlessDisguised } from "./hints/disguise.ts";
import { giveHint, wordHint } from "./hints/give-hint.ts";
import { requireNoSolution } from "./hints/giveaways.ts";
import {
  isRemarkOnWork,
  type Recognized,
  taskText,
  workAskedAbout,
  workWithWords,
} from "./hints/recognize.ts";
import { isOneOf, readMessage, recognizeIntent, smallTalk } from "./intents/intent.ts";
import { answerSmallTalk } from "./intents/replies.ts";
import { tellFacts } from "./intents/school-facts.ts";
import { cached } from "./pipeline/cached.ts";
import type { Chunks, Verdict } from "./pipeline/chunks.ts";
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
import { otherLanguage } from "./quotation/language.ts";
import { openPlace } from "./quotation/open-place.ts";
import { placeNamedIn } from "./quotation/place-names.ts";
import { pointToMaterials } from "./quotation/point-to-materials.ts";
import { offerPractice } from "./quotation/practice.ts";
import { currentProblem, hasOwnTopic, helpWithProblem } from "./quotation/problem-help.ts";
import { questionsIn } from "./quotation/question.ts";
import { type Quotation, quote } from "./quotation/quote.ts";

/** What the tutor has said without a model. Only a question about the subject has a quotation. A small model needs the message too. */
interface FirstReply extends Partial<Pick<Explaining, "message" | "quotation">> {
  readonly verdict: Verdict;
}

/** Replies without a model, which may then add to it. If `text` is a translation, `foreign` is what the student wrote. */
export async function* quotedAnswer(
  text: string,
  tools: Tools,
  options: AnswerOptions,
  foreign?: Foreign,
): Chunks<Verdict> {
  const first = yield* firstReply(text, tools, options);
  if ("work" in first) return yield* hint(first, text, tools, options);
  const { verdict, message, quotation } = first;
  if (!message || !quotation || !canExplain(tools, options)) return verdict;
  if (!(await mayRead(tools, quotation.quoted, options))) return verdict;
  return yield* addModel({ message, quotation, foreign }, tools, options);
}

/** Everything that needs no chat model. For graded work, it says nothing and returns that work. */
export async function* firstReply(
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

/** A small model only explains what the gate is sure of, or the results of a web search. It can translate for the gate. */
async function* addModel(
  given: Pick<Explaining, "message" | "quotation" | "foreign">,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Verdict> {
  const { message, quotation } = given;
  const { verdict, evidence } = quotation;
  const isQuoted = verdict.outcome === "quoted";
  const mayTranslate = given.foreign === undefined && tools.can?.("translate") === true;
  const languages = evidence && mayTranslate ? await otherLanguage(evidence) : null;
  if (languages !== null && (!isQuoted || verdict.offersInstructor))
    return yield* afterQuotation(verdict, { tools, options }, async function* ({ model }) {
      const translate = () => translatedQuestion(model, questionText(message.text), languages.course);
      // The translation isn't shown, because it hasn't been checked for graded work yet.
      const translation = yield* traced(tools, "translate", translate);
      yield { restart: { reason: `Translated into ${languages.course} to search the course.` } };
      return yield* quotedAnswer(translation, tools, options, {
        language: languages.student,
        question: message.text,
      });
    });
  if (!isQuoted && !(verdict.outcome === "closest" && maySearchWeb(tools, options))) return verdict;

  const asked = {
    message,
    quotation,
    foreign: languages === null ? given.foreign : { language: languages.student, question: message.text },
    requireNoSolution: (text: string, sources: string) => requireNoSolution(text, sources, options),
  };
  const write = isQuoted ? explain : explainFromWeb;
  const result = yield* afterQuotation(verdict, { tools, options }, (answering) =>
    unlessDisguised(answering, { text: asked.foreign?.question ?? message.text, evidence }, (clearance) =>
      write(answering, { ...asked, clearance }),
    ),
  );
  return "work" in result ? yield* hintInstead(result, message.text, tools, options) : result;
}

/** Replaces what the student has been shown, once a model has recognized graded work. */
export async function* hintInstead(...asked: Parameters<typeof hint>): Chunks<Verdict> {
  yield { restart: { reason: "This looks like graded work." } };
  return yield* hint(...asked);
}

/** The hint that the student has earned, which a model may put into words. */
export async function* hint(
  graded: Recognized,
  text: string,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Verdict> {
  const { verdict, wording } = yield* giveHint(graded, text, tools, options);
  // Level 2 is about the student's own mistake. The other levels have no attempt to search with, so the rule that was found is
  // often the wrong one. A small model would recommend it anyway, so those levels need the harder trial.
  const ability = wording?.kind === 2 ? "hint" : "hint_example";
  if (wording === null || !canExplain(tools, options) || !tools.can?.(ability)) return verdict;
  if (!(await mayRead(tools, [wording.rule]))) return verdict;
  return yield* afterQuotation(verdict, { tools, options }, async function* (answering) {
    yield* wordHint(answering, wording);
    return verdict;
  });
}
