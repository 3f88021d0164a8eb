import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { msUntilNext } from "#kernel/declare/recheck.ts";
import { loadRules, QuizRules } from "../accommodations/rules.ts";
import { ExamRequirement, unmetRequirement } from "../exams/requirements.ts";
import { takesQuiz } from "../policy.ts";
import { showsGrade } from "../quiz/review.ts";
import { quizIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { attemptsOf } from "./attempts.ts";
import { isRunning } from "./holder.ts";
import { summaryOf } from "./questions.ts";
import { AttemptSummary, nowField } from "./schema.ts";
import { Obstacle, obstacleOf } from "./start-attempt.ts";

/** Your attempts at a quiz, oldest first. */
export const getMyAttempts = operation({
  name: "quizzes.getMyAttempts",
  summary: "Shows your attempts at a quiz, and whether you can start another.",
  kind: "read",
  input: z.strictObject({ quizId: quizIdField }),
  output: z.object({
    attempts: z.array(AttemptSummary),
    obstacle: Obstacle.nullable().meta({ description: "Why you can't start another, or null." }),
    unmet: ExamRequirement.nullable().meta({
      description: "What you need before you can start or continue here, or null.",
    }),
    needsPassword: z.boolean(),
    rules: QuizRules,
    now: nowField,
  }),
  clockFields: ["now"],
  // A class that waits for an exam gets the button on time.
  recheckMs: ({ rules, now }) => msUntilNext([rules.opensAt, rules.closesAt], now),
  policy: takesQuiz,
  async handle({ found: { row: quiz }, actor, db, now, origin }) {
    const { personId } = personOf(actor);
    const rules = await loadRules(db, quiz, personId);
    const rows = await attemptsOf(db, quiz.id, personId);
    const grade = await showsGrade(db, quiz, now);
    return {
      attempts: rows.map((row) =>
        summaryOf(quiz, row, { showsGrade: grade, hasTime: isRunning(row, rules, now) }),
      ),
      obstacle: obstacleOf(rules, rows.length, now),
      unmet: await unmetRequirement(quiz, { database: db, origin }),
      needsPassword: quiz.password !== null,
      rules,
      now: exactTime(now),
    };
  },
});
