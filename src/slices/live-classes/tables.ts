/** The tables of the live-classes slice. */
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { roomFor } from "#kernel/declare/room.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { Versioned } from "#slices/courses/api.ts";
import type { AttendanceStatus, StageKind } from "./schema.ts";

/** A class. Home pages watch these rows, so nothing that changes during a class belongs here. */
export interface ClassRow extends Versioned {
  id: string;
  course_id: string;
  title: string;
  description: string;
  /** A meeting in another program, which replaces the built-in video. Empty if there is none. */
  meeting_url: string;
  starts_at: number;
  ends_at: number;
  /** When it was last started. Null unless it's live. */
  live_since: number | null;
  /** Null unless it has ended. */
  ended_at: number | null;
  /** Its room in the chat slice. Null until it's first started. */
  chat_room_id: string | null;
  /** The materials that were made of it. They may have been removed since. */
  notes_id: string | null;
  recording_id: string | null;
  /** 1 if it meets in a room. It's then live while students can check in. The last three columns are missing during an upgrade. */
  in_room?: 0 | 1 | null | undefined;
  /** What the codes of its latest check-in are made from. */
  code_secret?: string | null | undefined;
  /** 1 if that check-in only works on the school's networks. */
  network_only?: 0 | 1 | null | undefined;
}

/** What a class shows, and what its students may do. It exists from the first start. */
export interface StageRow {
  class_id: string;
  shows: StageKind;
  /** From 1. */
  slide: number;
  /** From 1. */
  board_page: number;
  /** Counts the changes to the whiteboard. */
  board_revision: number;
  game_id: string | null;
  game_code: string | null;
  students_speak: 0 | 1;
  students_draw: 0 | 1;
  /** Part of the name of its room on the media server. Raising it makes all earlier tokens useless. */
  media_round: number;
}

/** Someone who has joined a class. */
export interface AttendanceRow {
  class_id: string;
  person_id: string;
  is_host: 0 | 1;
  joined_at: number;
  /** Up to when `present_ms` has been counted. */
  seen_at: number;
  present_ms: number;
  /** When they raised their hand. Null if it's down. */
  hand_at: number | null;
  /** Whether a host has invited them to speak. */
  invited: 0 | 1;
  /** Whether a host has removed them. */
  removed: 0 | 1;
  /** Their session on the media server that Lyceum has ended, or null. */
  ended_media_session: string | null;
}

/** A question from a student. */
export interface QuestionRow {
  class_id: string;
  id: string;
  person_id: string;
  text: string;
  state: "open" | "answered" | "dismissed";
  /** When a moderator hid it. The room never changes this. Missing during an upgrade. */
  hidden_at?: number | null | undefined;
}

/** A poll. Only the latest one can be open. */
export interface PollRow {
  class_id: string;
  id: string;
  question: string;
  /** JSON: a list of texts. */
  options: string;
  is_open: 0 | 1;
}

/** A vote for a question, or in a poll. Totals are counted from these rows, and never stored. */
export interface VoteRow {
  class_id: string;
  /** The question or poll. */
  subject_id: string;
  person_id: string;
  /** In a poll, the option, from 0. For a question, 1, or 0 if the vote was withdrawn. */
  choice: number;
}

/** A line, figure or text on the whiteboard. */
export interface ShapeRow {
  class_id: string;
  id: string;
  person_id: string;
  /** The board's revision when it last changed. Later shapes cover earlier ones. */
  revision: number;
  /** JSON: a `BoardShape`. */
  shape: string;
}

/** The slides of a class as a PDF, or the picture of its whiteboard until that becomes a material. */
export interface ClassFileRow extends FileColumns {
  class_id: string;
  kind: "slides" | "board";
  course_id: string;
}

/** Attendance that doesn't follow from joining online. */
export interface MarkRow {
  class_id: string;
  person_id: string;
  status: AttendanceStatus;
  /** A host, or the student with a code. Null for an absence that was recorded when the class ended. */
  marked_by: string | null;
}

export interface LiveClassesTables {
  attendance_marks: MarkRow;
  /** A course's one column for attendance. With 0 points, the gradebook doesn't show it. */
  attendance_columns: { id: string; course_id: string; title: string; points: number };
  live_classes: ClassRow;
  live_class_stages: StageRow;
  live_class_attendance: AttendanceRow;
  live_class_questions: QuestionRow;
  live_class_polls: PollRow;
  live_class_votes: VoteRow;
  live_class_shapes: ShapeRow;
  live_class_files: ClassFileRow;
}

/** All tables, with the columns that contain personal data. */
export const liveClassesTables: Readonly<Record<keyof LiveClassesTables, TableFacts>> = {
  live_classes: { personal: ["updated_by"] },
  attendance_marks: { personal: ["person_id", "status", "marked_by"], distributedBy: "class_id" },
  attendance_columns: { personal: [] },
  live_class_stages: { personal: [] },
  live_class_attendance: {
    personal: ["person_id", "joined_at", "seen_at", "present_ms", "removed"],
    distributedBy: "class_id",
  },
  live_class_questions: { personal: ["person_id", "text"], distributedBy: "class_id" },
  live_class_polls: { personal: [] },
  live_class_votes: { personal: ["person_id", "choice"], distributedBy: "class_id" },
  live_class_shapes: { personal: ["person_id", "shape"], distributedBy: "class_id" },
  live_class_files: { personal: [] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<LiveClassesTables>();

/** Declares a job with these tables. */
export const job = jobFor<LiveClassesTables>();

/** Declares a room with these tables. */
export const room = roomFor<LiveClassesTables>();
