/** The API's types for practice, and its limits. */
import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { idField } from "#slices/courses/api.ts";
import { ItemImage, ItemResponse, ItemScore, ItemSolution, ShownItem } from "#slices/question-bank/api.ts";
import { questionReasons } from "./rounds/plan-round.ts";

/** Per person and course, in 24 hours. No one gets near it, but a script could fill the store. */
export const roundsPerDayMax = 200;
/** Practice only considers this many of the question bank's questions, the newest ones. */
export const bankQuestionsMax = 1_000;
/** The most key terms in one course. Every practice round reads the whole list. */
export const termsMax = 1_500;
export const interestsMax = 8;

export const roundIdField = idField("the round");
export const positionField = z
  .int()
  .min(0)
  .max(100)
  .meta({ description: "Of the question in the round, from 0." });

export const RoundKind = z.enum(["practice", "placement", "test_out"]).meta({
  id: "PracticeRoundKind",
  description: "`placement` samples the whole course, and `test_out` tests one skill.",
});
export type RoundKind = z.output<typeof RoundKind>;

export const Passage = z
  .object({
    title: z.string().meta({ description: "Of the material." }),
    quote: z.string().meta({ description: "Plain text. Empty if only the place is known." }),
    path: pathField,
  })
  .meta({ id: "PracticePassage", description: "A place in the course's materials." });
export type Passage = z.output<typeof Passage>;

export const AnswerResult = z
  .object({
    response: ItemResponse.nullable().meta({ description: "Null if you didn't know." }),
    score: ItemScore,
    solution: ItemSolution,
    images: z.array(ItemImage).meta({ description: "Of the feedback." }),
  })
  .meta({ id: "PracticeResult" });
export type AnswerResult = z.output<typeof AnswerResult>;

export const RoundQuestion = z
  .object({
    position: z.int(),
    skillTitle: z.string().meta({ description: "Empty if it belongs to no skill." }),
    reason: z.enum(questionReasons).meta({ id: "PracticeReason", description: "Why it's asked." }),
    item: ShownItem,
    images: z.array(ItemImage),
    result: AnswerResult.nullable().meta({ description: "Null until it's answered." }),
  })
  .meta({ id: "PracticeQuestion" });

export const TermStatus = z.enum(["suggested", "automatic", "approved"]).meta({
  id: "KeyTermStatus",
  description:
    "`suggested` terms wait for an instructor, and only staff see them. `automatic` ones were found by a sign that has proved reliable.",
});
export type TermStatus = z.output<typeof TermStatus>;

export const CardRating = z.enum(["again", "hard", "good", "easy"]).meta({
  id: "FlashcardRating",
  description: "How well you remembered it. `again` if you didn't.",
});
export type CardRating = z.output<typeof CardRating>;

export const Goal = z.enum(["keep_up", "master", "explore"]).meta({
  id: "LearningGoal",
  description: "Decides what is suggested first: a balance, practice, or new things to read.",
});
export type Goal = z.output<typeof Goal>;

export const Profile = z
  .object({
    goal: Goal.nullable().default(null),
    interests: z.array(lineField(40, "A topic.")).max(interestsMax).default([]),
    minutesPerWeek: z
      .int()
      .min(5)
      .max(1_200)
      .nullable()
      .default(null)
      .meta({ description: "For practice and flashcards." }),
  })
  .meta({ id: "LearnerProfile" });
export type Profile = z.output<typeof Profile>;

export const Week = z
  .object({ minutes: z.int(), goalMinutes: z.int().nullable() })
  .meta({ id: "PracticeWeek", description: "Practice and flashcards of the last 7 days, in all courses." });
export type Week = z.output<typeof Week>;

export const RuleKind = z.enum(["skill", "material", "question", "extract"]).meta({
  id: "PracticeRuleKind",
  description: "`question` is one of the bank. `extract` is a question or flashcard made from a material.",
});
export type RuleKind = z.output<typeof RuleKind>;

export const Rule = z.enum(["pinned", "allowed", "excluded"]).meta({
  id: "PracticeRule",
  description: "Only skills can be `pinned`, and only questions of the bank need to be `allowed`.",
});
export type Rule = z.output<typeof Rule>;
