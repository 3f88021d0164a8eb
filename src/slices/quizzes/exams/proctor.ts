/** What staff do during an exam: move a student to another device, end their lock, and write to everyone. */

import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { personField } from "#kernel/access/person-field.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import { type FoundRow, isLimited, sectionIdsByPerson } from "#slices/courses/api.ts";
import { attemptsOf } from "../attempts/attempts.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { quizIdField } from "../schema.ts";
import { operation, type QuizzesTable, type QuizzesTables } from "../tables.ts";
import { isInRoom } from "./requirements.ts";

const codeDigits = 6;
const messagesMax = 50;

const Candidate = z.strictObject({ quizId: quizIdField, studentId: personField("the student") });
const refusals = { no_attempt_in_room: "failed_precondition" } as const;

async function updateOpenAttempt(
  {
    tx,
    input,
    found: { row: quiz },
  }: CommandContext<QuizzesTables, z.output<typeof Candidate>, undefined, FoundRow<QuizzesTable>>,
  changes: { readonly move_code: string } | { readonly is_unlocked: boolean },
): Promise<void> {
  const attempt = (await attemptsOf(tx, quiz.id, input.studentId)).find((row) => row.submitted_at === null);
  if (attempt === undefined || !isInRoom(quiz))
    throw new Refusal("no_attempt_in_room", "This student isn't taking this exam in a room.");
  await tx.updateTable("quiz_attempts").set(changes).where("id", "=", attempt.id).execute();
}

/** Only the device on which the code is typed gets the attempt, so a friend at home can't take it first. */
export const createMoveCode = operation({
  name: "quizzes.createMoveCode",
  summary:
    "Creates a code with which a student continues an exam in a room on another device. It works once.",
  kind: "command",
  priority: "high",
  input: Candidate,
  output: z.object({ code: z.string().meta({ description: "The `password` for `resumeAttempt`." }) }),
  policy: isStaffOfQuiz,
  refusals,
  async handle(context) {
    const code = String(Buffer.from(context.random(6)).readUIntBE(0, 6) % 10 ** codeDigits).padStart(
      codeDigits,
      "0",
    );
    await updateOpenAttempt(context, { move_code: code });
    return { code };
  },
});

/** The attempt stays open, and closed book still applies to its course. */
export const setExamLock = operation({
  name: "quizzes.setExamLock",
  summary:
    "Ends the lock that keeps a student out of everything else during an exam in a room, or restores it.",
  kind: "command",
  priority: "high",
  input: Candidate.extend({ isLocked: z.boolean() }),
  output: z.object({}),
  policy: isStaffOfQuiz,
  refusals,
  async handle(context) {
    await updateOpenAttempt(context, { is_unlocked: !context.input.isLocked });
    return {};
  },
});

/** The messages of a quiz that are for this student, or for this limited assistant's sections. */
export async function messagesFor(database: Database, quiz: QuizzesTable, personId: string) {
  const messages = quiz.messages ?? [];
  if (messages.every(({ sectionIds }) => sectionIds === undefined)) return messages;
  const ownIds = await sectionIdsOf(database, quiz, personId);
  return messages.filter(({ sectionIds }) => sectionIds?.some((id) => ownIds.includes(id)) ?? true);
}

async function sectionIdsOf(database: Database, { course_id }: QuizzesTable, personId: string) {
  return [...((await sectionIdsByPerson(database, [course_id], [personId])).get(personId) ?? [])];
}

/**
 * Unlike an announcement, it tells nothing to students who haven't started. They get it when they do. A limited assistant's
 * message only reaches their sections.
 */
export const sendExamMessage = operation({
  name: "quizzes.sendExamMessage",
  summary: "Shows a message, such as a correction, above the questions of every open attempt.",
  kind: "command",
  priority: "high",
  input: z.strictObject({
    quizId: quizIdField,
    text: z.string().trim().min(1).max(2_000).meta({ description: "In Markdown." }),
  }),
  output: z.object({}),
  policy: isStaffOfQuiz,
  refusals: { too_many_messages: "failed_precondition" },
  async handle({ input: { text }, found: { row, access }, tx, now }) {
    const sectionIds = isLimited(access) ? await sectionIdsOf(tx, row, access.limitedId) : undefined;
    if (sectionIds?.length === 0)
      throw invalidField("text", "You have no section to write to. Ask an instructor.");
    const messages = [...(row.messages ?? []), { at: now, text, ...(sectionIds && { sectionIds }) }];
    // Each set of sections has its own limit, so that assistants can't use up the instructors' messages.
    if (messages.filter((each) => each.sectionIds?.join() === sectionIds?.join()).length > messagesMax)
      throw new Refusal("too_many_messages", `A quiz can have at most ${messagesMax} messages.`);
    await tx.updateTable("quizzes").set({ messages }).where("id", "=", row.id).execute();
    return {};
  },
});
