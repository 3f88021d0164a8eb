import { z } from "zod";
import { hasCome } from "#base/time.ts";
import { loadOverriddenAt } from "#slices/activities/api.ts";
import { teaches } from "#slices/courses/api.ts";
import {
  ChosenLevel,
  deductionFields,
  fromHundredths,
  loadAnswerScores,
  RegradeThread,
  requestsAbout,
  shownScore,
  threadReader,
} from "#slices/grading/api.ts";
import { namesForStaff, namesOf } from "#slices/identity/api.ts";
import { type ItemContent, ItemImage, type Keys, loadKeys, variantOf } from "#slices/question-bank/api.ts";
import { loadClassRules } from "../accommodations/rules.ts";
import { correctionsOf } from "../quiz/quizzes.ts";
import { loadOwnReview, loadReview, reviewWaitsFor } from "../quiz/review.ts";
import { mayRequestFor } from "../regrade-requests/requests.ts";
import { pointsOf } from "../results/grade.ts";
import { Correction } from "../schema.ts";
import { operation, type QuizAnswersTable } from "../tables.ts";
import { placeOf } from "./attempts.ts";
import { isRunning } from "./holder.ts";
import { keyScoresOf } from "./key-scores.ts";
import { seesAttempt } from "./policy.ts";
import { answeredQuestions, imagesOf, keysWanted, summaryOf, withoutFeedback } from "./questions.ts";
import { AnsweredQuestion, type AnswerResult, AttemptSummary, attemptIdField, Scoring } from "./schema.ts";

const ReviewedQuestion = AnsweredQuestion.extend({
  answerId: z.string(),
  correction: Correction.nullable(),
  comment: z.string(),
  levels: z.array(ChosenLevel).meta({ description: "What the grader chose in the rubric." }),
  gradedBy: z
    .string()
    .nullable()
    .meta({ description: "The name of the person who decided. Null if the key did." }),
  ...deductionFields,
  regradeRequests: z.array(RegradeThread).meta({ description: "Newest first." }),
  regradeRequestUntil: z.int().nullable().meta({
    description: "Until when you can request a regrade, in milliseconds UTC. Null if you can't.",
  }),
}).meta({ id: "ReviewedQuestion" });

/** An attempt with as much as the quiz's review rules allow. People who teach see everything. */
export const reviewAttempt = operation({
  name: "quizzes.reviewAttempt",
  summary: "Shows an attempt with its grade, answers and feedback, as far as the quiz allows.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({ attemptId: attemptIdField }),
  output: AttemptSummary.extend({
    title: z.string(),
    studentName: z.string(),
    scoring: Scoring,
    questionCount: z.int(),
    answeredCount: z.int(),
    canContinue: z
      .boolean()
      .meta({ description: "Whether it's yours and has time left, as after it was reopened." }),
    isTimeUp: z.boolean().meta({ description: "Whether its time is up, and it's about to be submitted." }),
    showsSolutions: z.boolean(),
    hiddenUntil: z
      .enum(["close", "release", "open_attempt", "never"])
      .meta({ id: "ReviewHiddenUntil" })
      .nullable()
      .meta({
        description:
          "What your answers wait for, or the solutions if you see your answers. Null if nothing is hidden.",
      }),
    closesAt: z
      .int()
      .nullable()
      .meta({ description: "When the quiz closes, without anyone's extension. Milliseconds UTC." }),
    unscaled: z.object({ points: z.number(), pointsMax: z.number() }).nullable().meta({
      description:
        "The points before they were scaled to the quiz's total. Null unless questions were dropped.",
    }),
    questions: z.array(ReviewedQuestion).meta({ description: "Empty while you can't review them." }),
    images: z.array(ItemImage),
  }),
  policy: seesAttempt,
  async handle({ found, actor, db, now, slices }) {
    const { row: attempt, parent: quiz } = found;
    const asking = { database: db, actor, now, slices };
    const allowed = teaches(found.access)
      ? { grade: true, answers: true, solutions: true }
      : await loadOwnReview(asking, quiz, attempt.student_id);
    const keys = allowed.answers ? await loadKeys(asking, await keysWanted(db, found)) : null;
    // An answer with its points tells the key too.
    const review = keys === null ? { ...allowed, answers: false, solutions: false } : allowed;
    const corrections = correctionsOf(quiz);
    const rules = await loadClassRules(db, [found.courseId]);
    const requests = await requestsAbout(db, { work_id: attempt.id });
    const threadOf = await threadReader(db, requests);
    const overriddenAt = teaches(found.access)
      ? null
      : await loadOverriddenAt(asking, quiz, attempt.student_id);
    const requestUntil = (answer: QuizAnswersTable) => {
      const decision = mayRequestFor(answer, { quiz, attempt, rules, requests, overriddenAt, now });
      return decision.may && review.answers && !teaches(found.access) ? decision.until : null;
    };
    const scoreOf = await loadAnswerScores(db, [attempt.id]);
    const all = await answeredQuestions(db, found, (answer, content) => ({
      result:
        attempt.submitted_at === null ? null : resultOf(answer, content, review.solutions ? keys : null),
      answerId: answer.id,
      correction: corrections.get(answer.item_id) ?? null,
      ...shownScore(scoreOf(placeOf(answer))),
      regradeRequests: requests.filter((row) => row.target_id === answer.id).map(threadOf),
      regradeRequestUntil: requestUntil(answer),
      graderId: answer.manual_hundredths === null ? null : (scoreOf(placeOf(answer))?.graded_by ?? null),
    }));
    const shown = review.answers ? all : [];
    const nameOf = await (teaches(found.access) ? namesForStaff : namesOf)(db, [
      attempt.student_id,
      ...shown.flatMap(({ graderId }) => graderId ?? []),
    ]);
    const hasTime = isRunning(attempt, rules.of(quiz, attempt.student_id), now);
    const summary = summaryOf(quiz, attempt, { showsGrade: review.grade, hasTime });
    const isScaled = summary.points !== null && attempt.points_max_hundredths !== quiz.points_max_hundredths;
    return {
      ...summary,
      unscaled: isScaled
        ? {
            points: fromHundredths(attempt.points_hundredths ?? 0),
            pointsMax: fromHundredths(attempt.points_max_hundredths),
          }
        : null,
      title: quiz.title,
      studentName: nameOf(attempt.student_id),
      scoring: attempt.scoring,
      questionCount: all.length,
      answeredCount: all.filter(({ response }) => response !== null).length,
      canContinue: !teaches(found.access) && hasTime,
      isTimeUp: attempt.submitted_at === null && !hasTime,
      showsSolutions: review.solutions,
      hiddenUntil: reviewWaitsFor(quiz, review, { forAll: await loadReview(asking, quiz), rules, now }),
      // The answers wait for the last student, whose date isn't this student's to know.
      closesAt:
        rules.assigned.ids.has(quiz.id) || (!review.solutions && hasCome(quiz.closes_at ?? Infinity, now))
          ? null
          : quiz.closes_at,
      questions: shown.map(({ graderId, ...question }) => ({
        ...question,
        gradedBy: graderId && nameOf(graderId),
      })),
      images: await imagesOf(db, found.courseId, shown),
    };
  },
});

function resultOf(answer: QuizAnswersTable, content: ItemContent, keys: Keys): AnswerResult {
  const { saved, tries } = keyScoresOf(answer);
  return {
    response: answer.response,
    score: keys !== null || saved === null ? saved : withoutFeedback(saved),
    points: pointsOf(answer.points_hundredths),
    triesUsed: tries.length,
    triesLeft: 0,
    hint: "",
    solution: keys?.(variantOf(content, answer.seed)) ?? null,
  };
}
