import { daysLate, dueDateOf, lateDaysTaken, percentOff } from "./lateness.ts";
import { pointsOf, rounded, sum } from "./points.ts";
import type { Attempt, Category, Reader, Student, Submission, Term, Work } from "./record.ts";
import { totalOf } from "./total.ts";

export interface Grade {
  readonly work: Work;
  /** After the late deduction, and before anything that was done in the gradebook. */
  readonly ownPoints: number | null;
  /** What the gradebook shows. */
  readonly points: number | null;
  readonly isExcused: boolean;
  readonly isMissing: boolean;
  readonly lateDays: number;
}

export interface Standing {
  readonly grades: readonly Grade[];
  readonly lateDaysLeft: number;
  readonly percent: number | null;
}

/** A student's grades, late days and total, as one reader sees them at one moment. */
export function standingOf(term: Term, student: Student, reader: Reader, now: number): Standing {
  const works = term.works.filter((work) => !work.isDeleted);
  const byDueDate = works.toSorted(
    (a, b) => (a.dueAt ?? Number.MAX_SAFE_INTEGER) - (b.dueAt ?? Number.MAX_SAFE_INTEGER),
  );
  const grades: Grade[] = [];
  let lateDaysLeft = term.scheme.lateDays;
  for (const work of byDueDate) {
    const available = canLateDaysMatter(term, work, student)
      ? Math.min(lateDaysLeft, term.scheme.lateDaysPerWork ?? lateDaysLeft)
      : 0;
    const grade = gradeOf(term, work, student, reader, now, available);
    lateDaysLeft -= grade.lateDays;
    grades.push(grade);
  }
  const counted = grades.flatMap(({ work, points, isExcused, isMissing }) => {
    if (isExcused || !isInTotal(term, work) || (reader === "student" && work.isHidden)) return [];
    const earned = points ?? (isMissing && term.scheme.countsMissingAsZero ? 0 : null);
    return earned === null ? [] : [{ earned, possible: work.maximum, category: categoryOf(term, work) }];
  });
  return { grades, lateDaysLeft, percent: totalOf(counted, term.scheme.isWeighted) };
}

function categoryOf({ scheme }: Term, work: Work): Category | null {
  const own = scheme.categories.find((category) => category.name === work.category);
  return (
    own ?? (scheme.isWeighted ? scheme.categories.find((category) => category.weight > 0) : null) ?? null
  );
}

const isInTotal = (term: Term, work: Work) =>
  work.isCounted && (!term.scheme.isWeighted || (categoryOf(term, work)?.weight ?? 0) > 0);

const canLateDaysMatter = (term: Term, work: Work, student: Student) =>
  isInTotal(term, work) && work.maximum > 0 && !work.entered.has(student);

const attemptsOf = (submission: Submission, student: Student) =>
  submission.attempts.filter((attempt) => !attempt.isWithdrawn && attempt.students.includes(student));

/** "A grade stays with the student even if their new group submits the same assignment later." */
export function submissionOf(work: Work, student: Student): Submission | null {
  const own = work.submissions.filter((submission) => attemptsOf(submission, student).length > 0);
  const isGraded = (submission: Submission) =>
    attemptsOf(submission, student).some((one) => pointsOf(work, submission, one) !== null);
  return own.find(isGraded) ?? own.at(-1) ?? null;
}

function gradeOf(
  term: Term,
  work: Work,
  student: Student,
  reader: Reader,
  now: number,
  available: number,
): Grade {
  const submission = submissionOf(work, student);
  const { ownPoints, lateDays } = submission
    ? ownGradeOf(term, work, submission, student, reader, available)
    : { ownPoints: null, lateDays: 0 };
  const entered = work.entered.get(student);
  const owner = work.isForTeams ? student.team : student;
  const dueAt = dueDateOf(work, owner);
  const isMissing =
    !submission &&
    entered === undefined &&
    owner !== null &&
    dueAt !== null &&
    dueAt < now &&
    dueAt >= student.joinedAt;
  const isExcused = entered === "excused";
  return {
    work,
    ownPoints,
    points: isExcused ? null : (entered ?? ownPoints),
    isExcused,
    isMissing,
    lateDays,
  };
}

function ownGradeOf(
  term: Term,
  work: Work,
  submission: Submission,
  student: Student,
  reader: Reader,
  available: number,
) {
  const isSeen = reader === "staff" || submission.isReleased;
  const attempts = attemptsOf(submission, student);
  const chosen = attempts.find((attempt) => isSeen && attempt === submission.chosen);
  const dueAt = dueDateOf(work, submission.owner);
  const daysOf = (attempt: Attempt) =>
    isSeen && attempt.isWaived ? 0 : daysLate(attempt.arrivedAt, dueAt, term.timeZone);

  const couldCount = chosen ? [chosen] : work.countedAttempt === "latest" ? attempts.slice(-1) : attempts;
  const lateDays = Math.max(
    ...couldCount.map((attempt) => lateDaysTaken(work.latePolicy, daysOf(attempt), available)),
  );

  const results = (chosen ? [chosen] : attempts).flatMap((attempt) => {
    const points = pointsOf(work, submission, attempt);
    if (points === null) return [];
    const kept = 1 - percentOff(work.latePolicy, daysOf(attempt) - lateDays) / 100;
    return [rounded((submission.memberPoints.get(student) ?? points) * kept)];
  });
  return { ownPoints: isSeen ? countedResult(work, results) : null, lateDays };
}

function countedResult(work: Work, results: readonly number[]): number | null {
  if (results.length === 0) return null;
  if (work.countedAttempt === "best") return Math.max(...results);
  if (work.countedAttempt === "mean") return rounded(sum(results) / results.length);
  return results.at(work.countedAttempt === "first" ? 0 : -1) ?? null;
}
