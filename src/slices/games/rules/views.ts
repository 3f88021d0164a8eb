/** What players and hosts see of a game, live or as homework. Only `GameReveal` and `GameOutcome` tell the key. */
import { z } from "zod";
import { answerLanguageField } from "#slices/question-bank/api.ts";
import { optionsMax, typedLengthMax } from "../schema.ts";

/** The types of the question bank that can be answered with a thumb in seconds. */
export const playableTypes = [
  "single_choice",
  "multiple_choice",
  "true_false",
  "numeric",
  "short_text",
  "ordering",
] as const;

export const GameQuestion = z
  .object({
    type: z.enum([...playableTypes, "poll", "word_cloud"]),
    text: z.string().meta({ description: "Markdown." }),
    options: z
      .array(z.object({ id: z.string(), text: z.string() }))
      .meta({ description: "Empty during the countdown." }),
    unit: z.string().meta({ description: "The unit that is assumed if none is typed." }),
    needsUnit: z.boolean(),
    significantFigures: z.int().optional().meta({ description: "How many a typed number must have." }),
  })
  .meta({ id: "GameQuestion", description: "A question without its key." });
export type GameQuestion = z.output<typeof GameQuestion>;

export const GameAnswer = z
  .strictObject({
    optionIds: z
      .array(z.string().max(40))
      .max(optionsMax)
      .default([])
      .meta({ description: "The chosen options, or all options in order." }),
    text: z
      .string()
      .max(typedLengthMax)
      .default("")
      .meta({ description: "A short text, a number or a word." }),
    language: answerLanguageField,
  })
  .meta({ id: "GameAnswer" });
export type GameAnswer = z.output<typeof GameAnswer>;

export const GameDistribution = z
  .object({
    answered: z.int(),
    correct: z.int().meta({ description: "How many answers were fully correct." }),
    counts: z.array(z.object({ value: z.string(), count: z.int(), isCorrect: z.boolean() })).meta({
      description:
        "For each option, how many chose it or put it in its place. Or the most common typed answers.",
    }),
  })
  .meta({ id: "GameDistribution" });
export type GameDistribution = z.output<typeof GameDistribution>;

export const GameReveal = z
  .object({
    solution: GameAnswer.nullable().meta({ description: "Null for polls and word clouds." }),
    explanation: z.string().meta({ description: "Markdown." }),
    distribution: GameDistribution.nullable().meta({ description: "Null in homework." }),
  })
  .meta({ id: "GameReveal" });
export type GameReveal = z.output<typeof GameReveal>;

export const GameStanding = z
  .object({
    place: z.int().meta({ description: "From 1. Equal points share a place." }),
    name: z.string(),
    points: z.int(),
    gained: z.int().meta({ description: "Points from the last question." }),
    streak: z.int(),
    team: z.int().nullable(),
  })
  .meta({ id: "GameStanding" });
export type GameStanding = z.output<typeof GameStanding>;

export const TeamStanding = z
  .object({
    place: z.int(),
    team: z.int(),
    points: z.int().meta({ description: "The mean of its players." }),
    size: z.int(),
  })
  .meta({ id: "TeamStanding" });
export type TeamStanding = z.output<typeof TeamStanding>;

export const GameStage = z
  .object({
    phase: z.enum(["lobby", "countdown", "question", "reveal", "leaderboard", "podium"]),
    title: z.string(),
    number: z.int().meta({ description: "Of the current question, from 1. 0 in the lobby." }),
    questionCount: z.int(),
    teamCount: z.int(),
    startedAt: z
      .int()
      .meta({ description: "When this phase began, in milliseconds UTC on the server's clock." }),
    endsAt: z
      .int()
      .nullable()
      .meta({ description: "When its time is up, without accommodations. Null if it has no limit." }),
    question: GameQuestion.nullable(),
    reveal: GameReveal.nullable(),
    top: z.array(GameStanding).meta({ description: "The first ten, on the leaderboard and the podium." }),
    teams: z.array(TeamStanding),
  })
  .meta({ id: "GameStage", description: "What everyone in a game sees." });
export type GameStage = z.output<typeof GameStage>;

export const GameOutcome = z
  .object({
    fraction: z.number().meta({ description: "The share of the credit, from 0 to 1." }),
    points: z.int().meta({ description: "Including the bonus." }),
    bonus: z.int().meta({ description: "For the streak." }),
    feedback: z.string().meta({ description: "Markdown, for this answer." }),
  })
  .meta({ id: "GameOutcome" });
export type GameOutcome = z.output<typeof GameOutcome>;

export const GamePlayer = z
  .object({
    name: z.string(),
    team: z.int().nullable(),
    timeFactor: z.number().meta({ description: "1.5 is time and a half." }),
    points: z.int().meta({ description: "Without a question that is still open." }),
    streak: z.int().meta({ description: "Correct answers in a row." }),
    place: z.int().nullable(),
    playerCount: z.int(),
    behind: z
      .int()
      .meta({ description: "How many points the next better place has more. 0 in first place." }),
    answer: GameAnswer.nullable().meta({ description: "To the current question." }),
    outcome: GameOutcome.nullable().meta({
      description: "Only at the reveal. Null without an answer, and for polls.",
    }),
  })
  .meta({ id: "GamePlayer", description: "What only one player sees." });
export type GamePlayer = z.output<typeof GamePlayer>;
