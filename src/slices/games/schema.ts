/** The API's types for games, and their limits. What players see during a game is in `rules/views.ts`. */
import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import { idField } from "#slices/courses/api.ts";

/** In one course. */
export const gamesMax = 1_000;
export const questionsMax = 100;
/** Each option has its own shape and color, and all must fit on a phone. */
export const optionsMax = 8;
export const playersMax = 10_000;
const teamsMax = 6;
const simulatedPlayersMax = 12;
export const titleLengthMax = 200;
export const nameLengthMax = 24;
export const typedLengthMax = 100;
export const codeDigits = 7;

export const gameIdField = idField("the game");
export const titleField = lineField(titleLengthMax, "The title.");
export const playerNameField = lineField(nameLengthMax, "The name that other players see.");

export const GamePace = z.enum(["host", "timer", "homework"]).meta({
  id: "GamePace",
  description: "Who moves on to the next question: the host, a timer, or each student on their own.",
});
export type GamePace = z.output<typeof GamePace>;

export const GameScoring = z.enum(["speed", "gentle", "accuracy"]).meta({
  id: "GameScoring",
  description: "The slowest correct answer gets 50%, 90% or all of the points.",
});
export type GameScoring = z.output<typeof GameScoring>;

export const GameSettings = z
  .strictObject({
    pace: GamePace.default("host"),
    scoring: GameScoring.default("speed"),
    seconds: z
      .int()
      .min(5)
      .max(300)
      .nullable()
      .default(20)
      .meta({ description: "For each question, and twice that for typing and ordering. Null for no limit." }),
    countdownSeconds: z
      .int()
      .min(0)
      .max(30)
      .default(4)
      .meta({ description: "To read a question before its options appear." }),
    teamCount: z
      .int()
      .min(0)
      .max(teamsMax)
      .default(0)
      .meta({ description: "0 if everyone plays for themselves." }),
    allowsGuests: z
      .boolean()
      .default(true)
      .meta({ description: "Whether people outside the course can join with the code." }),
    simulatedPlayers: z
      .int()
      .min(0)
      .max(simulatedPlayersMax)
      .default(0)
      .meta({ description: "For trying a game alone." }),
  })
  .meta({ id: "GameSettings" });
export type GameSettings = z.output<typeof GameSettings>;

export const GamePoll = z
  .strictObject({
    type: z.enum(["poll", "word_cloud"]),
    text: lineField(300, "The question."),
    options: z
      .array(lineField(100, "An option."))
      .max(optionsMax)
      .default([])
      .meta({ description: "For a poll." }),
    isFirst: z
      .boolean()
      .default(false)
      .meta({ description: "Whether it comes before the other questions, or after them." }),
  })
  .meta({ id: "GamePoll", description: "A question without a correct answer." });
export type GamePoll = z.output<typeof GamePoll>;

export const ListedGame = z
  .object({
    gameId: z.string(),
    courseId: z.string(),
    courseTitle: z.string(),
    title: z.string(),
    settings: GameSettings,
    questionCount: z.int(),
    scoredCount: z.int().meta({ description: "How many of the questions have a correct answer." }),
    code: z
      .string()
      .nullable()
      .meta({ description: "For joining a live game. Null for homework, and once it's over." }),
    hasStarted: z.boolean().meta({ description: "Whether a live game has left its lobby." }),
    isOver: z.boolean(),
    isGraded: z.boolean().meta({ description: "Whether it has a column in the gradebook." }),
    isPractice: z.boolean().meta({ description: "Whether it repeats what was missed in another game." }),
    closesAt: z.int().nullable().meta({ description: "When homework is due, in milliseconds UTC." }),
    createdAt: z.int().meta({ description: "Milliseconds UTC." }),
    version: z.int(),
    canHost: z.boolean(),
    own: z
      .object({
        points: z.int().meta({ description: "0 while you play graded homework." }),
        correct: z.number().meta({ description: "With partial credit. 0 while you play graded homework." }),
        isFinished: z.boolean(),
      })
      .nullable()
      .meta({ description: "How you did. Null if you haven't played, and until a live game is over." }),
  })
  .meta({ id: "ListedGame" });
export type ListedGame = z.output<typeof ListedGame>;
