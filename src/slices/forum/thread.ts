/**
 * The life of a question as a state machine: open until answered, closed when done, and open again if needed. A step
 * returns the next state or throws the refusal that the person sees.
 */
import { Refusal } from "#kernel/declare/errors.ts";
import type { ThreadState } from "./schema.ts";

export interface ThreadLife {
  readonly state: ThreadState;
  /** Since when it has been waiting for an answer. Null unless it is open. */
  readonly waitingSince: number | null;
}

/** A new question is open immediately. */
export function ask(now: number): ThreadLife {
  return { state: "open", waitingSince: now };
}

/** A discussion waits for no one. */
export function discuss(): ThreadLife {
  return { state: "answered", waitingSince: null };
}

/** Marks the question as answered. Answered questions accept further answers, closed ones don't. */
export function answer(life: ThreadLife): ThreadLife {
  if (life.state === "closed")
    throw new Refusal("thread_closed", "This question is closed. Reopen it to add an answer.");
  return { state: "answered", waitingSince: null };
}

/** A follow-up reopens the question in any state. It goes to the end of the queue. */
export function followUp(life: ThreadLife, now: number): ThreadLife {
  return reopen(life, now);
}

/** A classmate's answer doesn't change the state until an instructor endorses one. */
export function answerAsClassmate(life: ThreadLife): ThreadLife {
  answer(life);
  return life;
}

/** An endorsed answer counts like an instructor's. A closed question stays closed. */
export function endorse(life: ThreadLife): ThreadLife {
  return life.state === "closed" ? life : answer(life);
}

/** Merged questions wait together, since the first one was asked. If one is answered, all are. */
export function merge(into: ThreadLife, merged: readonly ThreadLife[]): ThreadLife {
  if (into.state !== "open") return into;
  const waits = [into, ...merged].flatMap(({ waitingSince }) =>
    waitingSince === null ? [] : [waitingSince],
  );
  return { state: "open", waitingSince: Math.min(...waits) };
}

/** Closes it, answered or not, so that it leaves all lists. It's safe to repeat. */
export function close(life: ThreadLife): ThreadLife {
  return life.state === "closed" ? life : { state: "closed", waitingSince: null };
}

/** Reopens it at the end of the queue. If it is already open, it keeps its place. */
export function reopen(life: ThreadLife, now: number): ThreadLife {
  return life.state === "open" ? life : { state: "open", waitingSince: now };
}

const ranks = { open: 0, answered: 1, closed: 2 } as const satisfies Record<ThreadState, number>;

/** The position in lists: open questions first, longest waiting on top, then the rest by latest change. */
export function orderOf(life: ThreadLife, now: number): { state_rank: 0 | 1 | 2; order_key: number } {
  return { state_rank: ranks[life.state], order_key: life.waitingSince ?? -now };
}
