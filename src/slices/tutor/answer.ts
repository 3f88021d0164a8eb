/**
 * The order of the tutor's steps. It works on plain values and `Tools`, so the server and `npm run eval` run the same
 * code. First comes everything that needs no chat model. Then a model may add to it.
 */
import { sanitizeText } from "#base/folding.ts";
import { checkDistress } from "#engines/distress/distress.ts";
import { afterQuotation } from "./explanation/answering.ts";
import { showsDistress } from "./explanation/assess.ts";
import {
  type Explaining,
  explain,
  explainFromWeb,
  type Foreign,
  maySearchWeb,
} from "./explanation/explain.ts";
import { mayRead, questionText } from "./explanation/sources.ts";
import { teach } from "./explanation/teach.ts";
import { translatedQuestion, withPhotoRead } from "./explanation/understand.ts";
import { unlessDisguised } from "./hints/disguise.ts";
import { giveHint, wordHint } from "./hints/give-hint.ts";
import { requireNoSolution } from "./hints/giveaways.ts";
import {
  isRemarkOnWork,
  type Recognized,
  restrictedWork,
  taskText,
  workAskedAbout,
  workWithWords,
} from "./hints/recognize.ts";
import { isOneOf, readMessage, recognizeIntent, smallTalk } from "./intents/intent.ts";
import { answerSmallTalk, comfort, decline, withSupport } from "./intents/replies.ts";
import { tellFacts } from "./intents/school-facts.ts";
import type { Chunks, Verdict } from "./pipeline/chunks.ts";
import {
  type AnswerOptions,
  canExplain,
  type Message,
  schoolTopics,
  type Tools,
  wishes,
} from "./pipeline/tools.ts";
import { inStageSpan, traced } from "./pipeline/trace.ts";
import { passagesMax, subjectTurns } from "./quotation/context.ts";
import { type Evidence, findEvidence, plainQuestion } from "./quotation/evidence.ts";
import { otherLanguage } from "./quotation/language.ts";
import { offerPractice } from "./quotation/practice.ts";
import { questionsIn } from "./quotation/question.ts";
import { type Quotation, quote } from "./quotation/quote.ts";
import { quoteSummary } from "./quotation/summary.ts";

/** Answers one message of a student. The last chunk is the verdict. */
export async function* answer(message: string, tools: Tools, given: AnswerOptions): Chunks {
  const text = sanitizeText(message);
  const options: AnswerOptions = {
    ...given,
    selectedText: given.selectedText && sanitizeText(given.selectedText),
    attachmentText: given.attachmentText && sanitizeText(given.attachmentText),
    history: given.history?.map((turn) => ({ ...turn, question: sanitizeText(turn.question) })),
  };
  const { distress, isSuspected, doubtful } =
    given.distress ?? (yield* inStageSpan("check_distress", () => checkDistress(text, tools.embedder)));
  const reply =
    distress !== null
      ? comfort(distress, options)
      : given.closed
        ? decline(given.closed)
        : respond(text, tools, options);
  let verdict = yield* isSuspected ? withSupport(reply, options) : reply;
  if (doubtful !== null && !given.closed && tools.chat && tools.can?.("distress"))
    verdict = yield* secondOpinion(doubtful, verdict, tools, options);
  yield { verdict };
}

/** A chat model reads what the classifier nearly took for distress. It comes last, so that no answer waits for it. */
function secondOpinion(
  message: string,
  verdict: Verdict,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Verdict> {
  return afterQuotation(verdict, { tools, options }, async function* ({ model }) {
    if (!(await showsDistress(model, message))) return verdict;
    yield { restart: { reason: "This may not be about the course." } };
    return yield* comfort("crisis", options);
  });
}

/** If `text` is a translation, `foreign` is what the student wrote. */
async function* respond(
  text: string,
  tools: Tools,
  given: AnswerOptions,
  foreign?: Foreign,
): Chunks<Verdict> {
  const intent = yield* traced(tools, "route", () => recognizeIntent(text, tools), String);
  // "Help" or "I'm lost" next to a text is about that text.
  const isAboutText = Boolean(given.selectedText || given.attachmentText || given.photo);
  // After an answer, it's about that answer.
  const isStuck = intent === "lost" && subjectTurns({ history: given.history?.slice(-1) }).length > 0;
  if (
    isOneOf(smallTalk, intent) &&
    !isStuck &&
    !(isAboutText && (intent === "greeting" || intent === "lost"))
  )
    return yield* answerSmallTalk(intent, tools, given);
  const told = isOneOf(schoolTopics, intent) ? yield* tellFacts(intent, text, tools, given) : null;
  if (told !== null) return told;

  const options = yield* withPhotoRead(tools, given);
  const graded = await workAskedAbout(text, tools, options);
  if (graded?.how === "named" && !isAboutText && isRemarkOnWork(text))
    return yield* answerSmallTalk("lost", tools, options);
  if (graded !== null) return yield* hint(graded, text, tools, options);
  const message: Message = isStuck
    ? { text, wish: "simpler", topic: "" }
    : readMessage(text, isOneOf(wishes, intent) ? intent : "answer");
  if (message.wish === "practice") return yield* offerPractice(message, tools, options);
  const quotation = yield* quoteCourse(message, tools, options);
  if ("work" in quotation) return yield* hint(quotation, text, tools, options);
  if (!canExplain(tools, options) || !(await mayRead(tools, quotation.quoted, options)))
    return quotation.verdict;
  return yield* addModel({ message, quotation, foreign }, tools, options);
}

/** Quotes a summary, or what the course says on each question in the message. Returns graded work if only that has its words. */
async function* quoteCourse(
  message: Message,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Quotation | Recognized> {
  if (message.wish === "summary" && !options.selectedText && !options.attachmentText) {
    const summary = yield* quoteSummary(message, tools, options);
    if (summary !== null) return summary;
  }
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

/**
 * What a chat model adds to a quotation. A small one only explains what the gate is sure of. A strong one searches again
 * if the question is near the course or continues the conversation. Either can translate the question for the gate.
 */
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
      // Its text isn't shown, because the check for graded work comes later.
      const translation = yield* traced(tools, "translate", translate);
      yield { restart: { reason: `Translated into ${languages.course} to search the course.` } };
      return yield* respond(translation, tools, options, {
        language: languages.student,
        question: message.text,
      });
    });
  // A model that works problems step by step must be able to tell which ones are graded.
  const isStrong = tools.can?.("teach") && (tools.can("graded_work") || restrictedWork(options).length === 0);
  const isWorthTrying = isStrong
    ? evidence !== null && (evidence.gate !== "off_topic" || subjectTurns(options).length > 0)
    : verdict.outcome === "closest" && maySearchWeb(tools, options);
  if (!isQuoted && !isWorthTrying) return verdict;

  const asked = {
    message,
    quotation,
    foreign: languages === null ? given.foreign : { language: languages.student, question: message.text },
    requireNoSolution: (text: string, sources: string) => requireNoSolution(text, sources, options),
  };
  const write = isStrong ? teach : isQuoted ? explain : explainFromWeb;
  const result = yield* afterQuotation(verdict, { tools, options }, (answering) =>
    unlessDisguised(answering, asked, (clearance) => write(answering, { ...asked, clearance })),
  );
  if (!("work" in result)) return result;
  yield { restart: { reason: "This looks like graded work." } };
  return yield* hint(result, message.text, tools, options);
}

async function* hint(
  graded: Recognized,
  text: string,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Verdict> {
  const { verdict, wording } = yield* giveHint(graded, text, tools, options);
  // Without an attempt, the search often misses the rule, and a small model would recommend it anyway.
  const ability = wording?.kind === 2 ? "hint" : "hint_example";
  if (wording === null || !canExplain(tools, options) || !tools.can?.(ability)) return verdict;
  if (!(await mayRead(tools, [wording.rule]))) return verdict;
  return yield* afterQuotation(verdict, { tools, options }, async function* (answering) {
    yield* wordHint(answering, wording);
    return verdict;
  });
}
