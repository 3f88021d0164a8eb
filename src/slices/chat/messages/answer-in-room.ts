/** The tutor's answer to a message that mentions it. */
import { z } from "zod";
import type { Step } from "#kernel/declare/step.ts";
import { actorOfPerson } from "#slices/identity/api.ts";
import { answerForGroup } from "#slices/tutor/api.ts";
import { findRoom } from "../rooms/rooms.ts";
import { type ChatCitation, textLengthMax } from "../schema.ts";
import { type ChatTables, job } from "../tables.ts";
import { appendMessage, findMessage, type NewMessage } from "./message-store.ts";

const tutorMention = /(?<![\p{L}\p{N}])@tutor(?![\p{L}\p{N}])[,:]?/giu;

export function asksTutor(text: string): boolean {
  return text.search(tutorMention) >= 0;
}

const Question = z.strictObject({ roomId: z.string(), messageId: z.string() });
type Question = z.output<typeof Question>;
type Answer = { text: string; citations: ChatCitation[] };

export const answerInRoom = job<Question, Record<string, never>, Answer>({
  name: "chat.answerInRoom",
  title: "Answer a question in a chat",
  where: "anyNode",
  // People are waiting, so it must not queue behind the grading of a whole class.
  lane: { name: "chat", runningMax: 2, waitsWhileClosed: true },
  attemptsMax: 2,
  inputSchema: Question,
  async run(run) {
    const asked = await run.read(async (db) => {
      const found = await stillAsked(db, run.input);
      const asker = found && (await actorOfPerson(db, found.message.author_id ?? ""));
      if (found === null || asker?.kind !== "person") return null;
      const question = found.message.text.replaceAll(tutorMention, "").trim();
      return { courseId: found.room.course_id, asker, question: question || "Hello" };
    });
    if (asked === null || run.chunksSaved > 0) return {};
    const { text, citations } = await answerForGroup(run, asked);
    // A chunk, because the result of a job is kept and admins can read it.
    await run.save({ text: text.slice(0, 2 * textLengthMax).toWellFormed(), citations: [...citations] });
    return {};
  },
  save: ({ input, chunk, ...step }) => reply(step, input, chunk),
  fail: ({ input, ...step }) =>
    reply(step, input, { text: "I couldn't answer that. Ask me again in a moment." }),
});

async function stillAsked(db: Step<ChatTables>["tx"], { roomId, messageId }: Question) {
  const room = await findRoom(db, roomId);
  if (room === undefined || room.removed_at !== null) return null;
  const message = await findMessage(db, room, messageId);
  return message?.state === "shown" ? { room, message } : null;
}

async function reply(
  step: Step<ChatTables>,
  question: Question,
  answer: Pick<NewMessage, "text" | "citations">,
): Promise<void> {
  const found = await stillAsked(step.tx, question);
  if (found !== null)
    await appendMessage(step, found.room, { ...answer, authorId: null, replyToSeq: found.message.seq });
}
