/** The operations for taking a quiz, in the order in which students meet them. */
import { addAnswerFile } from "./add-answer-file.ts";
import { checkAnswer } from "./check-answer.ts";
import { checkPreview } from "./check-preview.ts";
import { getAnswerFile } from "./get-answer-file.ts";
import { getAttempt } from "./get-attempt.ts";
import { getAttemptStatus } from "./get-attempt-status.ts";
import { getMyAttempts } from "./get-my-attempts.ts";
import { previewQuiz } from "./preview-quiz.ts";
import { resumeAttempt } from "./resume-attempt.ts";
import { reviewAttempt } from "./review-attempt.ts";
import { saveAnswer } from "./save-answer.ts";
import { startAttempt } from "./start-attempt.ts";
import { submitAttempt } from "./submit-attempt.ts";

export const attemptOperations = [
  getMyAttempts,
  startAttempt,
  resumeAttempt,
  getAttemptStatus,
  getAttempt,
  saveAnswer,
  checkAnswer,
  addAnswerFile,
  getAnswerFile,
  submitAttempt,
  reviewAttempt,
  previewQuiz,
  checkPreview,
] as const;
