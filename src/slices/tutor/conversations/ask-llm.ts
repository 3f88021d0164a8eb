import { z } from "zod";
import { sanitizeText } from "#base/folding.ts";
import { minuteMs } from "#base/time-units.ts";
import { distressByPattern } from "#engines/distress/patterns.ts";
import { noReranker } from "#engines/reranker/port.ts";
import { histogram } from "#engines/telemetry/measurements.ts";
import { toFailure } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { isPersonal } from "#shared/tutor-lesson.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { logDisclosures } from "#slices/consent/api.ts";
import { studies } from "#slices/courses/api.ts";
import { modelCommands, modelsFor, type NoModelReason } from "#slices/language-models/api.ts";
import { answer } from "../answer.ts";
import { answerChunks, type Chunk } from "../pipeline/chunks.ts";
import type { AnswerOptions } from "../pipeline/tools.ts";
import { rulesRefusals } from "../rules/tutor-rules.ts";
import { operation } from "../tables.ts";
import { optionsFor } from "./answer-options.ts";
import { bindCheckSteps, bindCoach } from "./bind-coach.ts";
import { type AskContext, bindTools } from "./bind-tools.ts";
import { noteHelp } from "./note-help.ts";
import { bindOwnRecords } from "./own-records.ts";
import { asksTutor } from "./policy.ts";
import { countQuestion } from "./question-limit.ts";
import { readAttachment } from "./read-attachment.ts";
import { AskInput } from "./schema.ts";
import { chunkSender } from "./sent-chunks.ts";
import { chunksToKeep, conversationRefusals, storeTurn } from "./store-turn.ts";

const recordFirstText = histogram(
  "tutor_first_text_seconds",
  "From a question to the first text of the tutor's answer.",
);

/**
 * Tells people who expect an explanation why they only get a quotation. If quoting is the rule or their own choice, no reason is
 * needed.
 */
const whyQuoted: Partial<Record<NoModelReason, string>> = {
  down: "The language model isn't available right now, so the tutor quotes the course.",
  limit_reached: "The limit for the language model has been reached, so the tutor quotes the course for now.",
};

/** Answers from what you can read in the course, and keeps the answer in your conversation. */
export const askLlm = operation({
  name: "tutor.askLlm",
  summary:
    "Asks the tutor of a course. The answer arrives in chunks: its text, its citations, and a verdict.",
  kind: "stream",
  deadlineMs: 10 * minuteMs,
  input: AskInput,
  chunks: {
    ...answerChunks,
    turn: z
      .object({ conversationId: z.string(), turnId: z.string() })
      .meta({ description: "Comes first. Use these ids to follow up, or to rate the answer." }),
    note: serverText.meta({ description: "Why the school's chat model wasn't used this time." }),
    consent: z.enum(["tutor_records", "hosted_photos", "hosted_models"]).meta({
      id: "TutorConsent",
      description:
        "The tutor could answer better with your consent to this. Decide with `consent.setChoice`, and ask again.",
    }),
    saved: z.boolean().meta({ description: "Comes last. False if the answer couldn't be stored." }),
  },
  commands: [storeTurn, noteHelp, logDisclosures, ...modelCommands],
  stopKey: ({ stopKey }) => stopKey,
  tool(chunks) {
    const { trace: _trace, text, explanation, ...whole } = wholeAnswer(chunks as readonly Chunk[]);
    return { ...chunks[0]?.turn, text: text + explanation, ...whole };
  },
  policy: asksTutor,
  refusals: { ...rulesRefusals, ...conversationRefusals, file_unreadable: "invalid_input" },
  async *handle(context) {
    const { input, found, clock, newId } = context;
    const began = clock.monotonic();
    countQuestion(context, kindOfQuestion(input));
    const { options, remembered } = await optionsFor(context);
    const asker = { courseId: input.courseId, personId: personOf(context.actor).personId };
    const { tools, sources, attachment, attached, note, consentNote } = await toolsFor(context, options);
    const send = chunkSender();
    if (input.preview) {
      // It comes while the student types, so it can't wait for the reranker.
      const quick = { ...tools, reranker: noReranker };
      for await (const chunk of answer(input.question, quick, { ...options, ...attached }))
        yield* send(chunk);
      return;
    }
    const turn = { conversationId: input.conversationId ?? newId(), turnId: newId() };
    const chunks: Chunk[] = [];
    let saved = false;
    const store = (isProvisional: boolean) =>
      context.command(storeTurn, {
        ...turn,
        ...asker,
        isFirst: input.conversationId === undefined && !saved,
        isProvisional,
        byStudent: studies(found.access),
        question: input.question,
        selection: input.selection,
        attachment: attachment && { id: attachment.id, text: attachment.text },
        chunks: JSON.stringify(chunksToKeep(chunks)),
        sources: [...sources.values(), ...(chunks.some(({ explanation }) => explanation) ? remembered : [])],
        durationMs: Math.round(clock.monotonic() - began),
      });
    try {
      yield { turn };
      for await (const chunk of answer(input.question, tools, { ...options, ...attached })) {
        if (note !== undefined && chunk.verdict?.outcome === "quoted") yield { note };
        // Someone in distress isn't asked about anything else.
        if (
          consentNote !== undefined &&
          chunk.verdict &&
          chunk.verdict.outcome !== "distress" &&
          !options.closed
        )
          yield* [{ note: consentNote }, { consent: "hosted_models" as const }];
        if (hasText(chunk) && !chunks.some(hasText)) recordFirstText({}, clock.monotonic() - began);
        chunks.push(chunk);
        // From here on, the student finds the turn after a reload, while the model works.
        if (chunk.provisional !== undefined) saved = await store(true).then(() => true, notSaved);
        // A follow-up that is sent while this answer runs must already find it marked as personal.
        if (chunk.stage && chunk === chunks.find(({ stage }) => stage && isPersonal(stage)))
          saved = (await store(true).then(() => true, notSaved)) || saved;
        if (chunk.stage?.name === "ask_consent" && chunk.stage.state === "done")
          yield { consent: "tutor_records" as const };
        if (attached.scan?.needsConsent && chunk.verdict && chunks.some(({ explanation }) => explanation))
          yield { consent: "hosted_photos" as const };
        yield* send(chunk);
      }
    } finally {
      saved = await store(false).then(() => true, notSaved);
    }
    yield { saved };
  },
});

const hasText = ({ text, explanation }: Chunk) => (text ?? explanation) !== undefined;

/** The tools with the model that the asker allows, and the file that they ask about. */
async function toolsFor(context: AskContext, options: AnswerOptions) {
  const { courseId, quoteOnly, preview } = context.input;
  const use = { courseId, personId: personOf(context.actor).personId, purpose: "tutor", ability: "explain" };
  const models = quoteOnly || preview ? null : await modelsFor(context, use);
  const isStrong = models?.can("tools") === true;
  const chat = models?.chat ?? null;
  const photoChat = isStrong ? await models.withPhotos() : null;
  const needsConsent = isStrong && chat?.seesSlides === true && photoChat === null;
  // A file that can't be read must not get in the way of the reply to distress.
  const attachment =
    options.distress?.distress || options.closed
      ? undefined
      : await readAttachment(context, chat, { hasConsent: photoChat !== null, needsConsent });
  const coach = isStrong ? await bindCoach(context, models.can) : undefined;
  const { tools, sources } = bindTools(context, {
    ...models,
    chat: (attachment?.photo && photoChat) ?? chat,
    coach,
  });
  const records = isStrong
    ? await bindOwnRecords(context, options, (read) => {
        tools.noteSources?.(read);
        return models.discloseRecords();
      })
    : {};
  return {
    tools: { ...tools, ...records, ...(isStrong && bindCheckSteps(context, models.can)) },
    sources,
    attachment,
    attached: {
      attachmentText: attachment?.text,
      photo: attachment?.photo,
      ...(attachment?.isPhoto && !attachment.photo && { scan: { needsConsent } }),
    },
    note: models?.reason ? (models.budgetNote ?? whyQuoted[models.reason]) : undefined,
    consentNote: models?.consentNote,
  };
}

/** Typing must not use up the limit for real questions, and questions must not use up the one for a cry for help. */
function kindOfQuestion({ preview, question }: AskContext["input"]): string {
  if (preview) return "tutor-preview";
  return distressByPattern(sanitizeText(question)) === null ? "tutor" : "tutor-distress";
}

/** An answer is still useful if the cluster has no leader or the disk is full. */
function notSaved(error: unknown): false {
  if (toFailure(error).kind === "bug") throw error;
  return false;
}
