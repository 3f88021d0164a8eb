/** What everyone sees of a live class, and what only one member sees. */
import type { Member } from "#kernel/declare/room.ts";
import type { StageKind } from "../schema.ts";
import type { Attendee, ClassState, Profile } from "./state.ts";

/** Students see this many people, and the number of all. Hosts see everyone. */
const listedPeopleMax = 40;

export interface ListedPerson {
  readonly personId: string;
  readonly name: string;
  readonly isHost: boolean;
  readonly isHandRaised: boolean;
  readonly isInvited: boolean;
}

export interface ClassView {
  readonly shows: StageKind;
  readonly slide: number;
  readonly boardPage: number;
  readonly game: { readonly gameId: string; readonly code: string } | null;
  readonly studentsSpeak: boolean;
  readonly studentsDraw: boolean;
  readonly presentCount: number;
  readonly handCount: number;
  /** Hosts, then raised hands (earliest first), then the rest. */
  readonly people: readonly ListedPerson[];
  /** The open ones, most votes first. They don't say who asked. */
  readonly questions: readonly {
    readonly questionId: string;
    readonly text: string;
    readonly votes: number;
  }[];
  /** The latest one. Its `votes` are null while it's open, so that they don't sway anyone. */
  readonly poll: {
    readonly pollId: string;
    readonly question: string;
    readonly options: readonly string[];
    readonly votes: readonly number[] | null;
  } | null;
}

export interface PersonalView {
  readonly isHandRaised: boolean;
  /** Their option in the latest poll. */
  readonly choice: number | null;
  /** The ids of open questions. */
  readonly upvoted: readonly string[];
  readonly asked: readonly string[];
  /** Only for hosts. */
  readonly host?: {
    readonly people: readonly ListedPerson[];
    readonly removed: readonly ListedPerson[];
    /** Who asked each open question, by its id. */
    readonly askers: Readonly<Record<string, string>>;
    /** In the latest poll, also while it's open. */
    readonly votes: readonly number[];
  };
}

export function view(state: ClassState): ClassView {
  const { stage, poll } = state;
  const present = inOrder(state.present);
  const { game_id: gameId, game_code: code } = stage;
  return {
    shows: stage.shows,
    slide: stage.slide,
    boardPage: stage.board_page,
    game: gameId === null || code === null ? null : { gameId, code },
    studentsSpeak: stage.students_speak,
    studentsDraw: stage.students_draw,
    presentCount: present.length,
    handCount: present.filter(({ row }) => row.hand_at !== null).length,
    people: present.slice(0, listedPeopleMax).map(listed),
    questions: [...state.openQuestions.values()]
      .map(({ row, votes }) => ({ questionId: row.id, text: row.text, votes }))
      .sort((one, other) => other.votes - one.votes),
    poll: poll && {
      pollId: poll.row.id,
      question: poll.row.question,
      options: poll.options,
      votes: poll.row.is_open ? null : poll.votes,
    },
  };
}

export function personalView(state: ClassState, { id }: Member<Profile>): PersonalView {
  const { attendees, poll } = state;
  const attendee = attendees.get(id);
  const questions = [...state.openQuestions.values()];
  const own = {
    isHandRaised: attendee?.row.hand_at != null,
    choice: poll?.choices.get(id) ?? null,
    upvoted: [...(attendee?.upvoted ?? [])].sort(),
    asked: questions.filter(({ row }) => row.person_id === id).map(({ row }) => row.id),
  };
  if (attendee?.row.is_host !== true) return own;
  const host = {
    people: inOrder(state.present).map(listed),
    removed: inOrder([...attendees.values()].filter(({ row }) => row.removed)).map(listed),
    askers: Object.fromEntries(
      questions.map(({ row }) => [row.id, attendees.get(row.person_id)?.name ?? ""]),
    ),
    votes: poll?.votes ?? [],
  };
  return { ...own, host };
}

function inOrder(attendees: Iterable<Attendee>): Attendee[] {
  const never = Number.MAX_SAFE_INTEGER;
  return [...attendees].sort(
    ({ row: one }, { row: other }) =>
      Number(other.is_host) - Number(one.is_host) ||
      (one.hand_at ?? never) - (other.hand_at ?? never) ||
      Number(other.invited) - Number(one.invited) ||
      one.joined_at - other.joined_at ||
      (one.person_id < other.person_id ? -1 : 1),
  );
}

function listed({ row, name }: Attendee): ListedPerson {
  return {
    personId: row.person_id,
    name,
    isHost: row.is_host,
    isHandRaised: row.hand_at !== null,
    isInvited: row.invited,
  };
}
