/** The tables of the live-classes slice. */

import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, text, textList, versioned } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { roomFor } from "#kernel/declare/room.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { AttendanceStatus, StageKind } from "./schema.ts";

export const liveClassesTables = declareTables({
  /** How a course grades attendance, beyond what its column says. Without a row, no absence is free. */
  attendance_rules: table({
    columns: { course_id: text, free_absences: integer },
    key: ["course_id"],
    personal: [],
  }),

  /** Attendance that doesn't follow from joining online. */
  attendance_marks: table({
    columns: {
      class_id: text,
      person_id: text,
      status: text.as<AttendanceStatus>(),
      /** A host, or the student with a code. Null for an absence that was recorded when the class ended. */
      marked_by: text.orNull,
    },
    key: ["class_id", "person_id"],
    indexes: { attendance_marks_by_person: ["person_id"] },
    distributedBy: "class_id",
    personal: ["person_id", "status", "marked_by"],
    person: {
      theirs: ["person_id"],
      authored: ["marked_by"],
      shown: "Roll calls",
      leaveOut: ["marked_by"],
      inView: true,
    },
  }),

  /** A class. Home pages watch these rows, so nothing that changes during a class belongs here. */
  live_classes: table({
    columns: {
      id: text,
      course_id: text,
      title: text,
      description: text,
      /** A meeting in another program, which replaces the built-in video. Empty if there is none. */
      meeting_url: text,
      starts_at: integer,
      ends_at: integer,
      /** When it was last started. Null unless it's live. */
      live_since: integer.orNull,
      /** Null unless it has ended. */
      ended_at: integer.orNull,
      /** Its room in the chat slice. Null until it's first started. */
      chat_room_id: text.orNull,
      /** The materials that were made of it. They may have been removed since. */
      notes_id: text.orNull,
      recording_id: text.orNull,
      ...versioned,
      /** True if it meets in a room. It's then live while students can check in. */
      in_room: flag.orNull,
      /** What the codes of its latest check-in are made from. */
      code_secret: text.orNull,
      /** True if that check-in only works on the school's networks. */
      network_only: flag.orNull,
    },
    key: ["id"],
    indexes: {
      live_classes_by_course: ["course_id", "starts_at"],
      live_classes_live: ["live_since", "course_id"],
    },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** What a class shows, and what its students may do. It exists from the first start. */
  live_class_stages: table({
    columns: {
      class_id: text,
      shows: text.as<StageKind>(),
      /** From 1. */
      slide: integer,
      /** From 1. */
      board_page: integer,
      /** Counts the changes to the whiteboard. */
      board_revision: integer,
      game_id: text.orNull,
      game_code: text.orNull,
      students_speak: flag,
      students_draw: flag,
      /** Part of the name of its room on the media server. Raising it makes all earlier tokens useless. */
      media_round: integer,
    },
    assistantsMay: "do anything",
    key: ["class_id"],
    personal: [],
  }),

  /** Someone who has joined a class. */
  live_class_attendance: table({
    columns: {
      class_id: text,
      person_id: text,
      is_host: flag,
      joined_at: integer,
      /** Up to when `present_ms` has been counted. */
      seen_at: integer,
      present_ms: integer,
      /** When they raised their hand. Null if it's down. */
      hand_at: integer.orNull,
      /** Whether a host has invited them to speak. */
      invited: flag,
      /** Whether a host has removed them. */
      removed: flag,
      /** Their session on the media server that Lyceum has ended, or null. */
      ended_media_session: text.orNull,
    },
    key: ["class_id", "person_id"],
    indexes: { live_class_attendance_by_person: ["person_id"] },
    distributedBy: "class_id",
    personal: ["person_id", "joined_at", "seen_at", "present_ms", "removed"],
    person: {
      theirs: ["person_id"],
      shown: "Live classes attended",
      leaveOut: ["ended_media_session"],
      inView: true,
    },
  }),

  /** A question from a student. */
  live_class_questions: table({
    columns: {
      class_id: text,
      id: text,
      person_id: text,
      text: text,
      state: text.as<"open" | "answered" | "dismissed">(),
      /** When a moderator hid it. The room never changes this. */
      hidden_at: integer.orNull,
    },
    key: ["class_id", "id"],
    indexes: { live_class_questions_by_person: ["person_id"] },
    distributedBy: "class_id",
    personal: ["person_id", "text"],
    person: { theirs: ["person_id"], shown: "Questions in live classes", inView: true },
  }),

  /** A poll. Only the latest one can be open. */
  live_class_polls: table({
    columns: {
      class_id: text,
      id: text,
      question: text,
      options: textList,
      is_open: flag,
    },
    key: ["class_id", "id"],
    personal: [],
  }),

  /** A vote for a question, or in a poll. Totals are counted from these rows, and never stored. */
  live_class_votes: table({
    columns: {
      class_id: text,
      /** The question or poll. */
      subject_id: text,
      person_id: text,
      /** In a poll, the option, from 0. For a question, 1, or 0 if the vote was withdrawn. */
      choice: integer,
    },
    key: ["class_id", "subject_id", "person_id"],
    indexes: { live_class_votes_by_person: ["person_id"] },
    distributedBy: "class_id",
    personal: ["person_id", "choice"],
    person: {
      theirs: ["person_id"],
      shown: "Votes in live classes",
      // Polls promise that no one sees who chose what.
      isPrivate: true,
    },
  }),

  /** A line, figure or text on the whiteboard. */
  live_class_shapes: table({
    columns: {
      class_id: text,
      id: text,
      person_id: text,
      /** The board's revision when it last changed. Later shapes cover earlier ones. */
      revision: integer,
      /** A `BoardShape` as JSON text. A whole class asks for the board together, so it's passed on unparsed. */
      shape: text,
    },
    key: ["class_id", "id"],
    indexes: { live_class_shapes_by_person: ["person_id"] },
    distributedBy: "class_id",
    personal: ["person_id", "shape"],
    person: { theirs: ["person_id"], shown: "Whiteboard drawings", inView: true },
  }),

  /** The slides of a class as a PDF, or the picture of its whiteboard until that becomes a material. */
  live_class_files: table({
    columns: { class_id: text, kind: text.as<"slides" | "board">(), course_id: text, ...fileColumns },
    key: ["class_id", "kind"],
    indexes: { live_class_files_by_course: ["course_id"] },
    personal: [],
  }),
});

export type LiveClassesTables = RowsOf<typeof liveClassesTables>;
export type MarkRow = LiveClassesTables["attendance_marks"];
export type ClassRow = LiveClassesTables["live_classes"];
export type StageRow = LiveClassesTables["live_class_stages"];
export type AttendanceRow = LiveClassesTables["live_class_attendance"];
export type QuestionRow = LiveClassesTables["live_class_questions"];
export type PollRow = LiveClassesTables["live_class_polls"];
export type VoteRow = LiveClassesTables["live_class_votes"];
export type ShapeRow = LiveClassesTables["live_class_shapes"];
export type ClassFileRow = LiveClassesTables["live_class_files"];

/** Declares an operation with these tables. */
export const operation = operationFor<LiveClassesTables>();

/** Declares a job with these tables. */
export const job = jobFor<LiveClassesTables>();

/** Declares a room with these tables. */
export const room = roomFor<LiveClassesTables>();
