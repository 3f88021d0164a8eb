import type { Answer, Attempt, HandGrade, Question, Student, Submission, Work } from "./record.ts";

export const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);

/** To two decimals, with halves going up even where binary fractions fall just short. */
export const rounded = (number: number) => Math.round(number * 100 + 1e-7) / 100;

const deducted = (points: number, grade: HandGrade) =>
  rounded(Math.max(0, points - sum(grade.deductions.map((one) => one.points))) * grade.scale);

/** The points of an attempt before its late deduction, or null if it has none yet. */
export function pointsOf(
  work: Work,
  submission: Submission,
  attempt: Attempt,
  student: Student,
): number | null {
  if (work.questions.length > 0) return pointsOfAnswers(work, attempt);
  const { score } = attempt;
  // "Your points also go to the attempts that no one has graded by hand."
  const grade =
    attempt.byHand ??
    (score === null ? null : submission.attempts.findLast((one) => one.byHand && !one.isWithdrawn)?.byHand);
  if (!grade) return score === null ? null : Math.min(score, work.maximum);
  const own = grade.memberPoints.get(student);
  if (own !== undefined) return rounded(own * grade.scale);
  const { points } = grade;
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
  if (answer?.byHand) return deducted(answer.byHand.points, answer.byHand);
  if (question.key === null) return null;
  return answer?.option === question.key ? question.points : 0;
}

/** "Each student gets the share of their classes that they attended." */
export function attendancePointsOf({ attendance, maximum }: Work, student: Student): number | null {
  const marks = attendance?.classes
    .map((marks) => marks.get(student))
    .filter((mark) => mark && mark !== "excused");
  if (!attendance || !marks?.length) return null;
  const absences = Math.max(0, marks.filter((mark) => mark === "absent").length - attendance.freeAbsences);
  return rounded((maximum * (marks.length - absences)) / marks.length);
}

export function curved({ curve, maximum }: Work, points: number): number {
  if (!curve) return points;
  const result = Math.max(0, rounded(curve.method === "add" ? points + curve.amount : points * curve.amount));
  return curve.isCapped ? Math.min(result, Math.max(points, maximum)) : result;
}
