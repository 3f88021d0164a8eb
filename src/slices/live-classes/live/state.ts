/** A live class in the memory of its room, and the changes that the room saves. */
import type { RoomContext } from "#kernel/declare/room.ts";
import type { BoardShape } from "../schema.ts";
import type { AttendanceRow, PollRow, QuestionRow, ShapeRow, StageRow, VoteRow } from "../tables.ts";

/** What the policy finds out about a person. */
export interface Profile {
  readonly name: string;
  readonly isHost: boolean;
  /** For a teaching assistant who is limited to their sections: the people in those. */
  readonly limitedTo?: readonly string[];
}

/** Someone who is in the class, or has been. */
export interface Attendee {
  readonly row: AttendanceRow;
  name: string;
  /** The open questions that they have voted for. */
  readonly upvoted: Set<string>;
  /** All that they have asked. */
  questionCount: number;
  /** For the limit on their messages. */
  bucketFullAt: number;
}

export interface OpenQuestion {
  readonly row: QuestionRow;
  votes: number;
}

export interface Poll {
  readonly row: PollRow;
  readonly options: readonly string[];
  /** The option that each person chose. */
  readonly choices: Map<string, number>;
  /** By option. */
  readonly votes: number[];
}

/** The room only keeps who drew a shape and how large it is. Pages read the shapes with `getBoard`. */
export interface DrawnShape {
  readonly personId: string;
  readonly characters: number;
}

export interface ClassState {
  readonly stage: StageRow;
  readonly attendees: Map<string, Attendee>;
  readonly present: Set<Attendee>;
  /** Oldest first. */
  readonly openQuestions: Map<string, OpenQuestion>;
  /** Without those that were withdrawn or dismissed. */
  questionCount: number;
  /** The latest one. */
  poll: Poll | null;
  pollCount: number;
  readonly shapes: Map<string, DrawnShape>;
  /** For the limit on what all students draw together. */
  drawingFullAt: number;
  /** When to count attendance next. */
  tickAt: number;
}

export type Change =
  | { readonly kind: "stage"; readonly row: StageRow }
  | { readonly kind: "attendance"; readonly row: AttendanceRow }
  | { readonly kind: "question"; readonly row: QuestionRow }
  /** The question is new. */
  | { readonly kind: "asked"; readonly questionId: string }
  | { readonly kind: "poll"; readonly row: PollRow }
  | { readonly kind: "vote"; readonly row: VoteRow }
  /** Without a row, it's erased. */
  | { readonly kind: "shape"; readonly id: string; readonly row: ShapeRow | null }
  | { readonly kind: "ban"; readonly personId: string; readonly isBanned: boolean }
  /** Someone's rights on the media server have changed. */
  | { readonly kind: "media" };

/** The room's only event: a change to the whiteboard. */
export interface BoardChange {
  readonly revision: number;
  readonly shapes: readonly BoardShape[];
  readonly erased: readonly string[];
}

export type ClassContext = RoomContext<Change, BoardChange>;
