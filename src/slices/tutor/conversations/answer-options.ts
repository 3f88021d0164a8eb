/** What the pipeline must know besides the question: the rules, and the conversation so far. */

import { sanitizeText } from "#base/folding.ts";
import { checkDistress } from "#engines/distress/distress.ts";
import { distressByPattern } from "#engines/distress/patterns.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { isPersonal } from "#shared/tutor-lesson.ts";
import { courseName } from "#slices/courses/api.ts";
import type { MessageOptions } from "../answer.ts";
import { rememberedTurnsMax } from "../lesson/history.ts";
import type { AnswerOptions } from "../pipeline/tools.ts";
import { withTaskFiles } from "../rules/task-files.ts";
import { tutorRules } from "../rules/tutor-rules.ts";
import { type AskContext, readAs } from "./bind-tools.ts";
import type { SourceVersion } from "./schema.ts";
import { whyNoRoom } from "./store-turn.ts";
import { type Reading, restsOn, turnRows, turnsOf } from "./turns.ts";

/**
 * The options, and the sources of the earlier answers in them. Refuses if the tutor is closed, or if the conversation isn't the
 * asker's, unless the message may show distress.
 */
export async function optionsFor(
  context: AskContext,
): Promise<{ options: MessageOptions; remembered: SourceVersion[] }> {
  const { courseId, conversationId, selection, materialId, page, problemId, assignmentId } = context.input;
  const { question, attachmentId } = context.input;
  const { personId } = personOf(context.actor);
  const check = await checkDistress(question, context.services.embedder);
  // A model may only overrule the classifier, never a match of the fixed phrases. Nor does it overrule for a question about a
  // file, because files aren't read after distress.
  const isByClassifier = check.distress === "crisis" && distressByPattern(sanitizeText(question)) === null;
  const { remembered = [], ...options } = await readAs(context, async (reading) => {
    const { database } = reading;
    const { switches, supportContact, openWork, ...rules } = await tutorRules(reading, courseId);
    const closed = check.distress === null ? rules.closed : null;
    if (closed !== null && !check.isSuspected) throw closed;
    const obstacle =
      rules.closed ??
      (conversationId === undefined
        ? null
        : await whyNoRoom(database, { conversationId, courseId, personId }));
    // The reply to distress needs no history, and is given even if the conversation has no room to store it.
    if (obstacle !== null && check.distress === null && closed === null) throw obstacle;
    const usesHistory = conversationId !== undefined && obstacle === null;
    return {
      courseTitle: (await courseName(database, courseId)).title,
      switches,
      distress: check,
      mayOverrule: isByClassifier && attachmentId === undefined && obstacle === null,
      closed: closed?.message,
      supportContact: supportContact || undefined,
      selectedText: selection || undefined,
      materialId,
      page,
      problemId,
      workId: assignmentId,
      ...(usesHistory && (await historyOf(reading, conversationId))),
      gradedWork: openWork,
    };
  });
  return { options: options.closed ? options : await withTaskFiles(context, options), remembered };
}

async function historyOf(
  reading: Reading,
  conversationId: string,
): Promise<Pick<AnswerOptions, "history" | "followsPersonalTurn"> & { remembered: SourceVersion[] }> {
  const rows = await turnRows(reading.database, conversationId);
  const recent = rows.slice(-rememberedTurnsMax);
  const turns = await turnsOf(reading, recent);
  const sources = turns.flatMap(
    ({ answer }, at) => recent[at]?.sources.filter((source) => restsOn(answer, source)) ?? [],
  );
  const distinct = new Map(sources.map((source) => [source.sourceId + source.version, source]));
  return {
    remembered: Array.from(distinct.values(), (source) => ({ ...source, isRemembered: true })),
    history: turns.map(({ question, selection, answer }) => ({
      question,
      selection,
      ...answer,
      // Only the lookup `my_last_answer` gives this to a model.
      ...(answer.trace.some(isPersonal) ? { answer: "", explanation: "" } : { answer: answer.text }),
    })),
    // A turn that may show distress is stored as `distress` even if it read the student's records, so it counts as personal too.
    followsPersonalTurn: rows.some(({ verdict }) => verdict === "school_facts" || verdict === "distress"),
  };
}
