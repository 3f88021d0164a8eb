import type { Answer, Attempt, HandGrade, Question, Student, Submission, Work } from "./record.ts";

export const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);

/** To two decimals, with halves going up even where binary fractions fall just short. */
export const rounded = (number: number) => Math.round(number * 100 + 1e-7) / 100;

const deducted = (points: number, grade: HandGrade) =>
  rounded(Math.max(0, rounded(points) - sum(grade.deductions.map((one) => rounded(one.points)))));

/** The points of an attempt before its late deduction, or null if it has none yet. */
export function pointsOf(
  work: Work,
  submission: Submission,
  attempt: Attempt,
  student: Student,
): number | null {
  if (work.questions.length > 0) return pointsOfAnswers(work, attempt);
  const { score } = attempt;
  const graded = submission.attempts.findLast(
    ({ byHand, isWithdrawn, students }) => byHand && !isWithdrawn && students.includes(student),
  );
  if (!graded?.byHand) return score === null || work.needsRubric ? null : Math.min(score, work.maximum);
  // "Your points stay on top of later attempts too. Earlier attempts then only count if someone has graded them by hand."
  const isCarriedOver = attempt.number > graded.number && score !== null && !replacesScore(graded.byHand);
  const grade = attempt.byHand ?? (isCarriedOver ? graded.byHand : null);
  if (!grade) return null;
  const own = grade.memberPoints.get(student);
  if (own !== undefined) return Math.min(work.maximum, deducted(own, grade));
  if (score === null || replacesScore(grade)) return Math.min(work.maximum, deducted(grade.points, grade));
  const added = grade.points - (grade.scoreSeen ?? 0);
  return deducted(Math.min(work.maximum, Math.max(0, Math.min(score, work.maximum) + added)), grade);
}

const replacesScore = ({ points, scoreSeen }: HandGrade) =>
  scoreSeen === null || (points === 0 && scoreSeen > 0);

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
  const result = Math.max(
    0,
    rounded(curve.method === "add" ? points + rounded(curve.amount) : points * curve.amount),
  );
  return curve.isCapped && maximum > 0 ? Math.min(result, Math.max(points, maximum)) : result;
}
