/** Reads stored turns. An old answer is only shown while its reader can still read what it rests on. */

import type { Kysely } from "kysely";
import type { Time } from "#base/time.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { damagedText } from "#kernel/encryption/encrypted-texts.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { materialSubject } from "#slices/materials/api.ts";
import type { Chunk } from "../pipeline/chunks.ts";
import { type TutorTables, type TutorTurnsTable, turnTexts } from "../tables.ts";
import { tutorFiles } from "./attachments.ts";
import { readableSources } from "./readable-sources.ts";
import { Answer, type SourceVersion, type Turn } from "./schema.ts";

/** Who reads, and on which snapshot. */
export interface Reading {
  readonly database: Kysely<TutorTables>;
  readonly actor: Actor;
  readonly now: Time;
  readonly slices: Contributors;
}

/** The chunks of a stored answer, once it's decrypted. */
export function parseChunks(chunks: string): Chunk[] {
  return chunks === damagedText ? [{ text: damagedText }] : (JSON.parse(chunks) as Chunk[]);
}

/** The turns of a conversation as they are stored, oldest first. */
export function turnRows(db: Kysely<TutorTables>, conversationId: string): Promise<TutorTurnsTable[]> {
  return db
    .selectFrom("tutor_turns")
    .selectAll()
    .where("conversation_id", "=", conversationId)
    .orderBy("id")
    .execute();
}

/** The turns as the reader may see them now. Pages, exports and the tutor's memory all use this. */
export async function turnsOf(
  { database, ...reader }: Reading,
  rows: readonly TutorTurnsTable[],
): Promise<Turn[]> {
  const turns = (await turnTexts.decrypt(database, rows)).map((row) => {
    const answer = Answer.parse(wholeAnswer(parseChunks(row.chunks)));
    return { row, answer, sources: row.sources.map((source) => neededFor(answer, source)) };
  });
  const byCourse = [...Map.groupBy(turns, ({ row }) => row.course_id)];
  const readable = new Set(
    await gather(byCourse, ([courseId, some]) =>
      readableSources(
        { ...reader, database },
        courseId,
        some.flatMap(({ sources }) => sources),
      ),
    ),
  );
  const files = await tutorFiles.list(database, {
    conversation_id: [...new Set(rows.map((row) => row.conversation_id))],
  });
  return turns.map(({ row, answer, sources }) => {
    const file = files.find((each) => each.turn_id === row.id);
    const goneIds = new Set(
      sources.filter((source) => !readable.has(source)).map(({ sourceId }) => sourceId),
    );
    return {
      turnId: row.id,
      question: row.question,
      selection: row.selection,
      attachment: file === undefined ? null : { attachmentId: file.id, file: fileOf(file) },
      ...without(goneIds, answer),
      rating: row.rating,
      ratingComment: row.rating_comment,
      askedAt: row.asked_at,
    };
  });
}

/** Whether an answer cites a source, or has an explanation that could repeat an earlier answer which did. */
export function restsOn({ explanation, citations }: Turn["answer"], source: SourceVersion): boolean {
  return source.isRemembered
    ? explanation !== ""
    : citations.some(({ sourceId }) => sourceId === source.sourceId);
}

/** A strong model reads all of a small course. A material that it didn't cite can be edited, as long as it stays readable. */
function neededFor(answer: Turn["answer"], source: SourceVersion): SourceVersion {
  return answer.explanation !== "" && source.kind === materialSubject.kind && !restsOn(answer, source)
    ? { ...source, version: "" }
    : source;
}

function without(goneIds: ReadonlySet<string>, answer: Turn["answer"]): Pick<Turn, "answer" | "isWithdrawn"> {
  if (goneIds.size === 0) return { answer, isWithdrawn: false };
  const isKept = ({ sourceId }: { readonly sourceId: string }) => !goneIds.has(sourceId);
  // The explanation and the details of the stages can draw on any source that was looked at, so they're all removed.
  const trace = answer.trace.map((stage) => ({ ...stage, detail: "" }));
  const rest = { ...answer, explanation: "", flags: [], outside: [], choices: [], trace };
  const cited = answer.citations.filter(({ role }) => role === "source");
  // Without all its citations, we can't tell which sources a text rests on.
  if (answer.verdict !== null && answer.text !== "" && cited.length > 0 && cited.every(isKept))
    return { answer: { ...rest, citations: answer.citations.filter(isKept) }, isWithdrawn: false };
  return {
    answer: { ...rest, text: "", citations: [], links: [] },
    isWithdrawn: true,
  };
}
