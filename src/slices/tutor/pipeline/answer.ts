/** The tutor's pipeline. It works on plain values and `Tools`, so the server and `npm run eval` run the same code. */
import { tameText } from "#base/folding.ts";
import { checkDistress } from "#engines/distress/distress.ts";
import { giveHint } from "../hints/give-hint.ts";
import { workAskedAbout } from "../hints/recognize.ts";
import { answerWithModel } from "../stages/with-model.ts";
import { type Evidence, findEvidence } from "./evidence.ts";
import type { Pieces } from "./pieces.ts";
import { questionsIn, spelledOut } from "./question.ts";
import { quote } from "./quote.ts";
import { comfort, smallTalk } from "./replies.ts";
import { route } from "./route.ts";
import { isInSyllabus, tellFacts } from "./school-facts.ts";
import { quoteSummary } from "./summary.ts";
import type { AnswerOptions, Tools } from "./tools.ts";
import { traced } from "./trace.ts";

/** Answers one message of a student. The last piece is the verdict. */
export async function* answer(message: string, tools: Tools, given: AnswerOptions): Pieces {
  const question = tameText(message);
  const options: AnswerOptions = {
    ...given,
    selectedText: given.selectedText && tameText(given.selectedText),
    attachmentText: given.attachmentText && tameText(given.attachmentText),
    history: given.history?.map((turn) => ({ ...turn, question: tameText(turn.question) })),
  };
  const distress = given.distress ?? (await checkDistress(question, tools.embedder)).distress;
  if (distress !== null) return yield* comfort(distress, options);
  const topic = yield* traced(tools, "route", () => route(question), String);
  const hasText = Boolean(options.selectedText || options.attachmentText || options.photo);
  switch (topic) {
    case "greeting":
    case "lost":
      return yield* hasText ? aboutSubject(question, tools, options) : smallTalk(topic, tools, options);
    case "thanks":
    case "overview":
    case "unhelpful":
    case "doubt":
    case "privacy":
    case "account":
    case "practice":
      return yield* smallTalk(topic, tools, options);
    case "subject":
      return yield* aboutSubject(question, tools, options);
    default:
      if (await isInSyllabus(topic, question, tools)) return yield* aboutSubject(question, tools, options);
      return yield* tellFacts(topic, question, tools, options);
  }
}

async function* aboutSubject(question: string, tools: Tools, options: AnswerOptions): Pieces {
  if (yield* answerWithModel(question, tools, options)) return;
  const graded = await workAskedAbout(question, tools, options);
  if (graded !== null) return yield* giveHint(graded, question, { tools, options });
  const message = spelledOut(question);
  if (yield* quoteSummary(message, tools, options)) return;
  return yield* quoteCourse(message, tools, options);
}

/** Searches for each question in a message and quotes what it finds. */
async function* quoteCourse(message: string, tools: Tools, options: AnswerOptions): Pieces {
  const [first = message, ...others] = questionsIn(message);
  const evidence = yield* findEvidence(first, tools, options);
  const verdict = { outcome: "quoted", offersInstructor: false } as const;
  const history = [{ question: evidence.question, answer: "", verdict }];
  const more: Evidence[] = [];
  for (const other of others) more.push(yield* findEvidence(other, tools, { ...options, history }));
  yield* quote(evidence, tools, options, more);
}
