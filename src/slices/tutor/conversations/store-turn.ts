import type { Kysely } from "kysely";
import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, refusalOfDecision, systemOnly } from "#kernel/declare/policy.ts";
import { isPersonal } from "#shared/tutor-lesson.ts";
import { validChunks, wholeAnswer } from "#shared/whole-answer.ts";
import type { Chunk } from "../pipeline/chunks.ts";
import { attachmentTexts, conversationTexts, operation, type TutorTables, turnTexts } from "../tables.ts";
import { tutorFiles, unusableFile } from "./attachments.ts";
import { SourceVersion, titleLengthMax, turnsMax } from "./schema.ts";

export const conversationRefusals = { conversation_full: "failed_precondition" } as const;

/** Stores what `askLlm` answered, also if it was stopped. A later call adds what a chat model wrote. */
export const storeTurn = operation({
  name: "tutor.storeTurn",
  summary: "Stores a question to the tutor and its answer.",
  kind: "command",
  isPrivate: true,
  input: z.strictObject({
    turnId: z.string(),
    conversationId: z.string(),
    isFirst: z.boolean(),
    isProvisional: z.boolean().default(false),
    courseId: z.string(),
    personId: z.string(),
    byStudent: z.boolean(),
    question: z.string(),
    selection: z.string(),
    attachment: z.object({ id: z.string(), text: z.string() }).optional(),
    chunks: z.string().meta({ description: "JSON." }),
    sources: z.array(SourceVersion),
    durationMs: z.int(),
  }),
  output: z.object({}),
  policy: systemOnly,
  refusals: conversationRefusals,
  async handle({ input, tx, now }) {
    const { turnId, conversationId, courseId, personId, question, attachment } = input;
    const whose = { course_id: courseId, person_id: personId, asked_at: now };
    const answer = await turnTexts.encrypt(tx, turnId, {
      ...answerColumns(input),
      sources: input.sources,
    });
    const stored = await tx
      .updateTable("tutor_turns")
      .set(answer)
      .where("conversation_id", "=", conversationId)
      .where("id", "=", turnId)
      .executeTakeFirst();
    if (stored.numUpdatedRows > 0) return {};
    // It may have been deleted while the tutor answered.
    const obstacle = input.isFirst ? null : await whyNoRoom(tx, input);
    if (obstacle !== null) throw obstacle;
    if (attachment !== undefined) {
      // Another conversation may have taken the file in the meantime. Refuse then, because only the file's own conversation is
      // hidden from instructors.
      const [file] = await tutorFiles.list(tx, { id: attachment.id });
      if (file === undefined || (file.conversation_id ?? conversationId) !== conversationId)
        throw invalidField(unusableFile.field, unusableFile.message);
    }
    const title = await conversationTexts.encrypt(tx, conversationId, { title: titleOf(question) });
    await tx
      .insertInto("tutor_conversations")
      .values({ ...whose, id: conversationId, ...title })
      .onConflict((conflict) => conflict.column("id").doUpdateSet({ asked_at: now }))
      .execute();
    await tx
      .insertInto("tutor_turns")
      .values({
        ...whose,
        id: turnId,
        conversation_id: conversationId,
        by_student: input.byStudent,
        ...(await turnTexts.encrypt(tx, turnId, { question, selection: input.selection })),
        ...answer,
        hint_level: null,
        rating: null,
        rating_comment: "",
        duration_ms: input.durationMs,
      })
      .execute();
    // A file that is asked about again stays with its first turn.
    if (attachment !== undefined)
      await tx
        .updateTable("tutor_attachments")
        .set({
          conversation_id: conversationId,
          turn_id: turnId,
          ...(await attachmentTexts.encrypt(tx, attachment.id, { text: attachment.text })),
        })
        .where("id", "=", attachment.id)
        .where("turn_id", "is", null)
        .execute();
    return {};
  },
});

function answerColumns({ chunks, isProvisional }: { chunks: string; isProvisional: boolean }) {
  const { verdict, citations } = wholeAnswer(JSON.parse(chunks) as Chunk[]);
  const [source] = citations;
  const isPrivate = verdict?.outcome === "distress" || verdict?.outcome === "school_facts";
  // Until an answer has ended, it isn't known whether the turn is personal.
  const outcome = (isProvisional || verdict?.isUnfinished) && !isPrivate ? undefined : verdict?.outcome;
  return {
    chunks,
    // Insights go by this column, and must leave out a message that may show distress.
    verdict: verdict?.offersSupport ? "distress" : (outcome ?? "stopped"),
    source_kind: source?.kind ?? null,
    source_id: source?.sourceId ?? null,
    source_place: source?.place ?? null,
    source_heading: source?.heading ?? null,
    work_id: verdict?.workId ?? null,
  };
}

/** Null if this is the person's conversation in this course, and another turn fits. */
export async function whyNoRoom(
  db: Kysely<TutorTables>,
  {
    conversationId,
    courseId,
    personId,
  }: Readonly<Record<"conversationId" | "courseId" | "personId", string>>,
): Promise<Refusal | null> {
  const turns = await db
    .selectFrom("tutor_turns")
    .select(["course_id", "person_id"])
    .where("conversation_id", "=", conversationId)
    .execute();
  if (!turns.some((turn) => turn.course_id === courseId && turn.person_id === personId))
    return refusalOfDecision(denyNotFound("conversation"));
  if (turns.length < turnsMax) return null;
  return new Refusal("conversation_full", `This conversation has ${turnsMax} questions. Start a new one.`);
}

/** The chunks that are worth keeping, with the text and the explanation in one piece each. */
export function chunksToKeep(chunks: readonly Chunk[]): Chunk[] {
  const { text, explanation, trace, verdict: given } = wholeAnswer(chunks);
  const stages = trace.map((stage) => ({ stage }));
  // However the answer ended, a personal lookup gives it the outcome `school_facts` (dates and grades), which instructors never see.
  const hasRecords = chunks.some(({ stage }) => stage && isPersonal(stage)) && given?.outcome !== "distress";
  const verdict = hasRecords
    ? { offersInstructor: false, ...given, outcome: "school_facts" as const }
    : given;
  // A reply about dates and grades that was made without a model isn't stored: it records no sources to check later, and is quick
  // to get again.
  const mayHaveFacts =
    trace.some(({ name }) => name === "school_facts") &&
    (verdict === null || verdict.outcome === "school_facts");
  if (mayHaveFacts && explanation === "") return verdict === null ? [] : [{ verdict }];
  const others = validChunks(chunks).filter(
    ({ citation, outside, flag, choice, link }) => citation ?? outside ?? flag ?? choice ?? link,
  );
  const hasEnded = chunks.some((chunk) => chunk.verdict !== undefined);
  return [
    ...stages,
    // Code's reply about dates and grades can stand next to a model's answer, so that text is left out.
    ...(mayHaveFacts ? others.filter(({ link }) => !link) : [{ text }, ...others]),
    ...(explanation ? [{ explanation }] : []),
    ...(verdict ? [{ verdict: hasEnded ? verdict : { ...verdict, isUnfinished: true } }] : []),
  ];
}

function titleOf(question: string): string {
  const line = cleanLine(question.replaceAll(/[\s\p{Cc}]+/gu, " "));
  if (line.length <= titleLengthMax) return line;
  return `${line.slice(0, titleLengthMax - 1).replace(/ \S{0,20}$|\p{Surrogate}$/u, "")}…`;
}
