/**
 * Looks for distress, and then takes one of two paths: a strong model teaches, or the tutor searches. It works on plain
 * values and `Tools`, so the server and `npm run eval` run the same code.
 */

import { sanitizeText } from "#base/folding.ts";
import { checkDistress } from "#engines/distress/distress.ts";
import { distressByPattern } from "#engines/distress/patterns.ts";
import { withModel } from "./explanation/answering.ts";
import { showsDistress } from "./explanation/assess.ts";
import { workText } from "./explanation/sources.ts";
import { comfort, decline, supportLine, withSupport } from "./intents/replies.ts";
import { canTeach, teach } from "./lesson/teach.ts";
import type { Chunks, Verdict } from "./pipeline/chunks.ts";
import type { AnswerOptions, Tools } from "./pipeline/tools.ts";
import { inStageSpan } from "./pipeline/trace.ts";
import { quotedAnswer } from "./quoted-answer.ts";

/** The options of a whole answer. */
export interface MessageOptions extends AnswerOptions {
  /** Whether a message that shows distress could be answered like any other, if a strong model sees a plain question. */
  readonly mayOverrule?: boolean;
}

/** Answers one message of a student. The last chunk is the verdict. */
export async function* answer(message: string, tools: Tools, given: MessageOptions): Chunks {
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
  const followsDistress = options.history?.some((turn) => turn.verdict?.outcome === "distress");
  const keepsLine = distress === null && (followsDistress || hasAlarmingText(options));
  const asksModel = !given.closed && canTeach(tools, options);
  if (isSuspected && asksModel && !keepsLine)
    return yield { verdict: yield* checkSuspicion(text, reply, tools, options) };
  let verdict = yield* isSuspected || keepsLine ? withSupport(reply, options) : reply;
  if (doubtful !== null && asksModel) verdict = yield* secondOpinion(doubtful, verdict, tools, options);
  if (given.mayOverrule && !followsDistress && asksModel)
    verdict = yield* answerIfPlain(text, verdict, tools, options);
  yield { verdict };
}

/**
 * Whether the selected text or the attached file sounds like a crisis. It could also be a poem, so the question is still
 * answered, along with a line about where to get help.
 */
const hasAlarmingText = (options: AnswerOptions) => distressByPattern(workText(options)) === "crisis";

function respond(text: string, tools: Tools, options: AnswerOptions): Chunks<Verdict> {
  return canTeach(tools, options) ? teach(text, tools, options) : quotedAnswer(text, tools, options);
}

/** Whether a model sees distress in a message. The student has the reply with this verdict meanwhile. */
function modelSeesDistress(message: string, verdict: Verdict, tools: Tools, options: AnswerOptions) {
  return withModel({ tools, options }, async function* ({ model }) {
    yield { provisional: verdict };
    return showsDistress(model, message);
  });
}

/** The line of help doesn't wait for the model, and goes again if that clearly sees a plain question. */
async function* checkSuspicion(
  text: string,
  reply: Chunks<Verdict>,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Verdict> {
  yield supportLine(options);
  const meanwhile = { outcome: "distress", offersInstructor: true, isUnfinished: true } as const;
  const isSeen = yield* modelSeesDistress(text, meanwhile, tools, options);
  yield { restart: { reason: "" } };
  if (isSeen === true) return yield* comfort("crisis", options);
  return yield* isSeen === false ? reply : withSupport(reply, options);
}

/** A chat model reads what the classifier nearly took for distress. It comes last, so that no answer waits for it. */
async function* secondOpinion(
  message: string,
  verdict: Verdict,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Verdict> {
  if ((yield* modelSeesDistress(message, verdict, tools, options)) !== true) return verdict;
  yield { restart: { reason: "This may not be about the course." } };
  return yield* comfort("crisis", options);
}

/**
 * The distress classifier mistakes some calculations for a crisis. So the reply to distress is shown first, and is only replaced
 * if a model clearly says that there is none. The line about where to get help stays.
 */
async function* answerIfPlain(
  text: string,
  verdict: Verdict,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Verdict> {
  if ((yield* modelSeesDistress(text, verdict, tools, options)) !== false) return verdict;
  yield { restart: { reason: "This seems to be a question about the course." } };
  return yield* withSupport(respond(text, tools, options), options);
}
