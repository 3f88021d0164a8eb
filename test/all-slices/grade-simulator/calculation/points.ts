import type { Answer, Attempt, HandGrade, Question, Submission, Work } from "./record.ts";

export const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);

/** To two decimals, with halves going up even where binary fractions fall just short. */
export const rounded = (number: number) => Math.round(number * 100 + 1e-7) / 100;

const deducted = (points: number, grade: HandGrade) =>
  Math.max(0, points - sum(grade.deductions.map((one) => one.points)));

/** The points of an attempt before its late deduction, or null if it has none yet. */
export function pointsOf(work: Work, submission: Submission, attempt: Attempt): number | null {
  if (work.questions.length > 0) return pointsOfAnswers(work, attempt);
  const { score } = attempt;
  // "Your points also go to the attempts that no one has graded by hand."
  const grade =
    attempt.byHand ??
    (score === null ? null : submission.attempts.findLast((one) => one.byHand && !one.isWithdrawn)?.byHand);
  if (!grade) return score === null ? null : Math.min(score, work.maximum);
  const points = grade.points ?? work.maximum;
  if (score === null || grade.scoreSeen === null || points === 0) return deducted(points, grade);
  const added = points - grade.scoreSeen;
  return deducted(Math.min(work.maximum, Math.max(0, Math.min(score, work.maximum) + added)), grade);
}

function pointsOfAnswers(work: Work, attempt: Attempt): number | null {
  let earned = 0;
  let possible = 0;
  for (const [index, question] of work.questions.entries()) {
    if (question.rule === "dropped") continue;
    const points = pointsOfAnswer(question, attempt.answers[index]);
    if (points === null) return null;
    earned += points;
    possible += question.points;
  }
  return possible === 0 ? 0 : rounded((earned / possible) * work.maximum);
}

function pointsOfAnswer(question: Question, answer: Answer | undefined): number | null {
  if (question.rule === "full_credit") return question.points;
  if (answer?.byHand) return deducted(answer.byHand.points ?? question.points, answer.byHand);
  if (question.key === null) return null;
  return answer?.option === question.key ? question.points : 0;
}
