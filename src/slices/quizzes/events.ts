/** Events about quizzes and attempts. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

type QuizFacts = { quizId: string; courseId: string };
export const quizCreated = eventType<QuizFacts>("quiz.created");
export const quizUpdated = eventType<QuizFacts>("quiz.updated");
/** Students can see it from now on. */
export const quizPublished = eventType<QuizFacts>("quiz.published");
export const quizUnpublished = eventType<QuizFacts>("quiz.unpublished");
export const quizDeleted = eventType<QuizFacts>("quiz.deleted");
/** An instructor released the results. */
export const resultsReleased = eventType<QuizFacts>("quiz.results-released");
/** The release was undone. */
export const resultsHidden = eventType<QuizFacts>("quiz.results-hidden");

type StudentFacts = QuizFacts & { studentId: string };
/** A student got more time or attempts for one quiz. */
export const accommodationGranted = eventType<StudentFacts>("quiz.accommodation-granted");
export const attemptSubmitted = eventType<StudentFacts & { attemptId: string }>("attempt.submitted");
/** Grading or regrading has changed a grade that the student can see. */
export const quizGraded = eventType<StudentFacts>("quiz.graded");
/** An answer was graded or regraded, whether the student can see that or not. */
export const attemptRescored = eventType<StudentFacts>("attempt.rescored");
/** A published quiz is now for more students. */
export const quizAssigned = eventType<{ quizId: string; courseId: string }>("quiz.assigned");

export const regradeRequestAnswered = eventType<StudentFacts>("quiz.regrade-request-answered");
