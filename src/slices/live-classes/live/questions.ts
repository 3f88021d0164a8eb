/** Questions from students, and votes for them. */
import { hash } from "node:crypto";
import { uuidv4 } from "#base/ids.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import {
  openQuestionsMax,
  openQuestionsPerPersonMax,
  questionsMax,
  questionsPerPersonMax,
} from "../schema.ts";
import type { QuestionRow } from "../tables.ts";
import type { MessageData } from "./messages.ts";
import type { Attendee, ClassContext, ClassState, OpenQuestion } from "./state.ts";

export function ask(state: ClassState, attendee: Attendee, text: string, room: ClassContext): void {
  const { openQuestions } = state;
  const asker = attendee.row;
  if (attendee.questionCount >= questionsPerPersonMax)
    throw new Refusal("too_many_questions", "You've asked many questions in this class. Use the chat.");
  if (state.questionCount >= questionsMax)
    throw new Refusal("too_many_questions", "This class has no room for more questions. Use the chat.");
  if (openQuestions.size >= openQuestionsMax)
    throw new Refusal("too_many_questions", "Many questions are waiting. Vote for one, or ask again later.");
  const own = [...openQuestions.values()].filter(({ row }) => row.person_id === asker.person_id);
  if (own.length >= openQuestionsPerPersonMax)
    throw new Refusal(
      "too_many_questions",
      `You have ${own.length} open questions. Withdraw one to ask another.`,
    );
  const row: QuestionRow = {
    class_id: asker.class_id,
    // Classmates don't see who asked, and the time in a normal id would tell who was there.
    id: uuidv4(hash("sha256", room.newId(), "buffer").subarray(0, 16)),
    person_id: asker.person_id,
    text,
    state: "open",
    hidden_at: null,
  };
  openQuestions.set(row.id, { row, votes: 0 });
  state.questionCount += 1;
  attendee.questionCount += 1;
  room.save({ kind: "question", row });
  room.save({ kind: "asked", questionId: row.id });
}

export function upvote(
  state: ClassState,
  voter: Attendee,
  data: MessageData<"upvote">,
  room: ClassContext,
): void {
  const { questionId, isOn } = data;
  const question = openQuestion(state, questionId);
  if (voter.upvoted.has(questionId) === isOn) return;
  if (isOn) voter.upvoted.add(questionId);
  else voter.upvoted.delete(questionId);
  question.votes += isOn ? 1 : -1;
  const { class_id, person_id } = voter.row;
  room.save({ kind: "vote", row: { class_id, subject_id: questionId, person_id, choice: isOn ? 1 : 0 } });
}

export function closeQuestion(
  state: ClassState,
  sender: Attendee,
  data: MessageData<"closeQuestion">,
  room: ClassContext,
): void {
  const { row } = openQuestion(state, data.questionId);
  const isWithdrawn = row.person_id === sender.row.person_id && data.as === "dismissed";
  if (!sender.row.is_host && !isWithdrawn) throw new Refusal("forbidden", "Only hosts can do this.");
  row.state = data.as;
  if (data.as === "dismissed") state.questionCount -= 1;
  state.openQuestions.delete(row.id);
  for (const { upvoted } of state.attendees.values()) upvoted.delete(row.id);
  room.save({ kind: "question", row });
}

function openQuestion({ openQuestions }: ClassState, id: string): OpenQuestion {
  const question = openQuestions.get(id);
  if (question === undefined) throw new Refusal("not_found", "This question is no longer open.");
  return question;
}
