/** Polls. People can change their vote until a host closes the poll. */
import { Refusal } from "#kernel/declare/errors.ts";
import { pollsMax } from "../schema.ts";
import type { PollRow } from "../tables.ts";
import type { MessageData } from "./messages.ts";
import type { Attendee, ClassContext, ClassState, Poll } from "./state.ts";

/** A poll without votes. */
export function newPoll(row: PollRow): Poll {
  const { options } = row;
  return { row, options, choices: new Map(), votes: options.map(() => 0) };
}

export function setChoice({ choices, votes }: Poll, personId: string, option: number): void {
  const before = choices.get(personId);
  if (before !== undefined) votes[before] = (votes[before] ?? 0) - 1;
  votes[option] = (votes[option] ?? 0) + 1;
  choices.set(personId, option);
}

/** Closes the poll before it, if that is still open. */
export function openPoll(state: ClassState, data: MessageData<"openPoll">, room: ClassContext): void {
  if (state.pollCount >= pollsMax)
    throw new Refusal("too_many_polls", `A class can have at most ${pollsMax} polls.`);
  if (state.poll !== null) closePoll(state, state.poll.row.id, room);
  const row: PollRow = {
    class_id: state.stage.class_id,
    id: room.newId(),
    question: data.question,
    options: data.options,
    is_open: true,
  };
  state.poll = newPoll(row);
  state.pollCount += 1;
  room.save({ kind: "poll", row });
  room.flush();
}

/** Closing a poll twice changes nothing. */
export function closePoll({ poll }: ClassState, pollId: string, room: ClassContext): void {
  if (poll?.row.id !== pollId || !poll.row.is_open) return;
  poll.row.is_open = false;
  room.save({ kind: "poll", row: poll.row });
  room.flush();
}

export function vote(
  { poll }: ClassState,
  voter: Attendee,
  data: MessageData<"vote">,
  room: ClassContext,
): void {
  const { pollId, option } = data;
  if (poll?.row.id !== pollId || !poll.row.is_open) throw new Refusal("poll_closed", "This poll has closed.");
  if (option >= poll.options.length) throw new Refusal("invalid_input", "This poll has no such option.");
  const { class_id, person_id } = voter.row;
  setChoice(poll, person_id, option);
  room.save({ kind: "vote", row: { class_id, subject_id: pollId, person_id, choice: option } });
}
