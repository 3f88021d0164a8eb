import { z } from "zod";
import { isCourseStaff } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { chooseQuestions, examsAtRisk, GameSource, sourceRefusals } from "./source.ts";

/** Random draws are made again when the game is created, so its questions can differ. */
export const previewGame = operation({
  name: "games.previewGame",
  summary: "Shows what a game would ask, and whether it would reveal the answers to a graded quiz.",
  kind: "read",
  input: GameSource,
  output: z.object({
    title: z.string().nullable().meta({ description: "Of the quiz or the earlier game." }),
    questionCount: z.int(),
    skipped: z
      .array(z.string())
      .meta({ description: "The titles of questions that a game can't ask, such as essays." }),
    examsInProgress: z
      .array(z.string())
      .meta({ description: "Graded quizzes in which students are answering them now." }),
    upcomingExams: z
      .array(z.string())
      .meta({ description: "Graded quizzes with these questions that are still open." }),
  }),
  policy: isCourseStaff,
  refusals: sourceRefusals,
  async handle({ input, db, now, slices }) {
    const { title, questions, skipped } = await chooseQuestions(db, input, (count) => new Uint8Array(count));
    const { inProgress, upcoming } = await examsAtRisk(db, {
      courseId: input.courseId,
      questions,
      now,
      slices,
    });
    return {
      title,
      questionCount: questions.length,
      skipped,
      examsInProgress: inProgress,
      upcomingExams: upcoming,
    };
  },
});
