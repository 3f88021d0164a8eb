/** The API's types for live classes, and their limits. */
import { z } from "zod";
import { hourMs } from "#base/time-units.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { idField } from "#slices/courses/api.ts";

/** In one course. */
export const classesMax = 500;
export const weeksMax = 53;
export const classDurationMsMax = 12 * hourMs;
/** Everyone who ever joins one class. */
export const attendeesMax = 5_000;
/** In one command. */
export const marksMax = 300;
export const slidesBytesMax = 100 * 1024 ** 2;
export const slidesMax = 2_000;
export const pollsMax = 50;
export const pollOptionsMax = 8;
export const questionsMax = 500;
export const questionsPerPersonMax = 30;
/** Everyone gets all open questions with each vote, so there can't be many. */
export const openQuestionsMax = 50;
export const openQuestionsPerPersonMax = 3;
export const boardPagesMax = 10;
export const shapesMax = 3_000;
/** All shapes of a board together, as JSON. */
export const boardCharactersMax = 1_500_000;
/** The part of a board that one student may fill. */
export const studentBoardShare = 0.1;
const pathLengthMax = 12_000;
/** Far outside of all pages. Larger numbers could keep browsers busy. */
const coordinateMax = 100_000;

export const classIdField = idField("the class");
export const titleField = lineField(200, "The title, such as Lecture 3.");
export const descriptionField = z
  .string()
  .max(4_000)
  .meta({ description: "What the class is about, in plain text." });
export const meetingUrlField = z
  .string()
  .trim()
  .max(2_000)
  .refine(
    (text) => text === "" || (/^https:\/\/[^\s\p{Cc}]+$/u.test(text) && URL.canParse(text)),
    "Copy the whole address, starting with https://.",
  )
  .meta({
    description: "A meeting in another program, instead of the built-in video. Empty if there is none.",
  });

export const inRoomField = z
  .boolean()
  .meta({ description: "Whether it meets in a room, with a roll call, instead of online." });

export const AttendanceStatus = z
  .enum(["present", "late", "absent", "excused"])
  .meta({ id: "AttendanceStatus" });
export type AttendanceStatus = z.output<typeof AttendanceStatus>;

export const stageKinds = ["people", "slides", "board", "game"] as const;
export type StageKind = (typeof stageKinds)[number];

export const LiveClass = z
  .object({
    classId: z.string(),
    courseId: z.string(),
    title: z.string(),
    description: z.string(),
    meetingUrl: z.string().meta({ description: "Empty if there is none." }),
    isInRoom: inRoomField,
    startsAt: z.int().meta({ description: "As scheduled, in milliseconds UTC." }),
    endsAt: z.int().meta({ description: "As scheduled, in milliseconds UTC." }),
    state: z
      .enum(["scheduled", "live", "ended"])
      .meta({ description: "It stays scheduled until a host starts it." }),
    version: z.int(),
  })
  .meta({ id: "LiveClass" });
export type LiveClass = z.output<typeof LiveClass>;

export const PollResult = z
  .object({
    pollId: z.string(),
    question: z.string(),
    options: z.array(z.object({ text: z.string(), votes: z.int() })),
  })
  .meta({ id: "ClassPollResult" });
export type PollResult = z.output<typeof PollResult>;

export const ClassQuestion = z
  .object({ questionId: z.string(), text: z.string(), votes: z.int(), isAnswered: z.boolean() })
  .meta({ id: "ClassQuestion" });
export type ClassQuestion = z.output<typeof ClassQuestion>;

export const shapeIdField = z.string().regex(/^[\w.-]{1,50}$/);
const colorField = z.string().regex(/^#[0-9a-f]{6}([0-9a-f]{2})?$/i);

const pathField = z
  .string()
  .max(pathLengthMax, { error: "This line is too long. Draw it in several strokes.", abort: true })
  .regex(/^M[MLQCZmlqcz\d.,\s-]+$/, { abort: true })
  .refine(
    (path) => (path.match(/[\d.]+/g) ?? []).every((number) => Number(number) <= coordinateMax),
    "This is too far outside of the whiteboard.",
  );

/** A page is 1600 wide and 900 high, and each one is below the one before. */
export const BoardShape = z
  .strictObject({
    id: shapeIdField,
    color: colorField.meta({ description: "As in CSS, with or without alpha." }),
    size: z
      .number()
      .min(0)
      .max(1_000)
      .meta({ description: "The width of a line or the size of text. 0 fills the path." }),
    path: pathField.optional().meta({ description: "As in SVG." }),
    text: z.string().min(1).max(1_000).optional(),
    matrix: z
      .array(z.number().min(-coordinateMax).max(coordinateMax))
      .max(6)
      .default([])
      .meta({ description: "Where text is: six numbers, as in SVG." }),
  })
  .refine(
    ({ path, text, matrix }) =>
      path === undefined ? text !== undefined && matrix.length === 6 : text === undefined,
    "A shape has either a path, or a text and a matrix.",
  )
  .meta({ id: "BoardShape" });
export type BoardShape = z.output<typeof BoardShape>;
