/** The tutor's answer to a message that mentions it. */
import { z } from "zod";
import type { Step } from "#kernel/declare/step.ts";
import { actorOfPerson } from "#slices/identity/api.ts";
import { answerForGroup } from "#slices/tutor/api.ts";
import { messageEdited } from "../events.ts";
import { findRoom } from "../rooms/rooms.ts";
import { type ChatCitation, textLengthMax } from "../schema.ts";
import { type ChatTables, job } from "../tables.ts";
import { appendMessage, eventFacts, findMessage, messagesIn, updateMessage } from "./message-store.ts";

const tutorMention = /(?<![\p{L}\p{N}])@tutor(?![\p{L}\p{N}])[,:]?/giu;

export function asksTutor(text: string): boolean {
  return text.search(tutorMention) >= 0;
}

const Question = z.strictObject({ roomId: z.string(), messageId: z.string() });
type Question = z.output<typeof Question>;
type Answer = { text: string; citations: ChatCitation[] };

const failure: Answer = { text: "I couldn't answer that. Ask me again in a moment.", citations: [] };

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
      const found = await findQuestion(db, run.input);
      const askerId = found?.message.author_id;
      const asker = askerId ? await actorOfPerson(db, askerId) : null;
      if (found?.message.state !== "shown" || asker?.kind !== "person") return null;
      const question = found.message.text.replaceAll(tutorMention, "").trim();
      return { courseId: found.room.course_id, asker, question: question || "Hello" };
    });
    if (asked === null) return {};
    // The answer is saved as chunks, not returned, because the result of a job is kept and admins can read it.
    const { text, citations } = await answerForGroup(run, asked);
    await run.save({ text: text.slice(0, 2 * textLengthMax).toWellFormed(), citations: [...citations] });
    return {};
  },
  save: ({ input, chunk, ...step }) => reply(step, input, chunk),
  fail: ({ input, ...step }) => reply(step, input, failure),
});

async function findQuestion(db: Step<ChatTables>["tx"], { roomId, messageId }: Question) {
  const room = await findRoom(db, roomId);
  if (room === undefined || room.removed_at !== null) return null;
  const message = await findMessage(db, room, messageId);
  return message === undefined ? null : { room, message };
}

/** Posts the answer, or replaces that of an earlier attempt. */
async function reply(step: Step<ChatTables>, question: Question, answer: Answer): Promise<void> {
  const found = await findQuestion(step.tx, question);
  if (found === null) return;
  const { room, message } = found;
  const [begun] = await messagesIn(step.tx, room, (all) =>
    all
      .where("seq", ">", message.seq)
      .where("reply_to_seq", "=", message.seq)
      .where("citations", "is not", null),
  );
  if (begun === undefined && message.state === "shown")
    await appendMessage(step, room, { ...answer, authorId: null, replyToSeq: message.seq });
  if (begun === undefined || begun.state === "deleted") return;
  await updateMessage(step.tx, begun, answer);
  step.emit(messageEdited, eventFacts(room, begun));
}
