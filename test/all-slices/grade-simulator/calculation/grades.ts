import { afterDeduction, amountOff, daysLate, dueDateOf, lateDaysTaken } from "./lateness.ts";
import { attendancePointsOf, curved, pointsOf, rounded, sum } from "./points.ts";
import type { Attempt, Category, Reader, Student, Submission, Term, Work } from "./record.ts";
import { choicesOfBetterGrades, inPlaceOf, originalOf, placesOf } from "./replacing.ts";
import { lessAbsences, totalOf } from "./total.ts";

/** Whose grades, who reads them, and when. */
export interface View {
  readonly term: Term;
  readonly student: Student;
  readonly reader: Reader;
  readonly now: number;
}

/** What the work itself comes to, before anything that was done in the gradebook. */
interface OwnGrade {
  /** After the late deduction. */
  readonly ownPoints: number | null;
  readonly lateDays: number;
  /** The late deduction of the latest attempt, in the policy's unit. */
  readonly latestAmountOff: number;
}

export interface Grade extends OwnGrade {
  readonly work: Work;
  /** What the gradebook shows. */
  readonly points: number | null;
  readonly curvedPoints: number | null;
  readonly isExcused: boolean;
  readonly isMissing: boolean;
  readonly isSubmitted: boolean;
}

export interface Standing {
  readonly grades: readonly Grade[];
  readonly lateDaysLeft: number;
  readonly percent: number | null;
}

/** A student's grades, late days and total. */
export function standingOf(view: View): Standing {
  const { term, student, reader } = view;
  const dueAt = (work: Work) => work.dueAt ?? Number.MAX_SAFE_INTEGER;
  const byDueDate = term.works.filter((work) => !work.isDeleted).sort((a, b) => dueAt(a) - dueAt(b));
  const isVisible = (work: Work) => reader === "staff" || !work.isHidden;
  const places = placesOf(term.works, (makeUp) => {
    const { isSubmitted, isExcused, points } = gradeOf(view, makeUp, 0);
    return !isExcused && (isSubmitted || (points !== null && isVisible(makeUp)));
  });
  const grades: Grade[] = [];
  let lateDaysLeft = term.scheme.lateDays > 0 ? term.scheme.lateDays + student.extraLateDays : 0;
  for (const work of byDueDate) {
    const place = places.get(work);
    const canMatter = place && isInTotal(term, place) && work.maximum > 0 && !work.entered.has(student);
    const available = Math.min(lateDaysLeft, term.scheme.lateDaysPerWork ?? lateDaysLeft);
    const grade = gradeOf(view, work, canMatter ? available : 0);
    lateDaysLeft -= grade.lateDays;
    grades.push({ ...grade, isMissing: grade.isMissing && place !== undefined && !originalOf(work) });
  }
  const placed = grades.flatMap(({ work, curvedPoints, isMissing }) => {
    const place = places.get(work);
    const earned = curvedPoints ?? (isMissing && term.scheme.countsMissingAsZero ? 0 : null);
    if (!place || !isVisible(work) || earned === null) return [];
    return [{ ...inPlaceOf(place, work, earned), category: categoryOf(term, place), place, isMissing }];
  });
  const totals = choicesOfBetterGrades(placed).flatMap((choice) => {
    const counted = choice.filter(({ place }) => isInTotal(term, place));
    return totalOf(counted, term.scheme.isWeighted) ?? [];
  });
  const percent = totals.length === 0 ? null : lessAbsences(Math.max(...totals), term, student);
  return { grades, lateDaysLeft, percent };
}

function categoryOf({ scheme }: Term, work: Work): Category | null {
  const name = work.category ?? (scheme.isWeighted ? scheme.defaultCategory : null);
  return scheme.categories.find((category) => category.name === name) ?? null;
}

const isInTotal = (term: Term, work: Work) =>
  work.isCounted && (!term.scheme.isWeighted || (categoryOf(term, work)?.weight ?? 0) > 0);

const attemptsOf = (submission: Submission, student: Student) =>
  submission.attempts.filter((attempt) => !attempt.isWithdrawn && attempt.students.includes(student));

/**
 * "Submissions stay with the people who were in the group at the latest attempt." Of several, the later counts, unless the
 * student had the other's grade by then.
 */
export function submissionOf(work: Work, student: Student): Submission | null {
  const own = work.submissions.flatMap((submission) => {
    const latest = submission.attempts.at(-1);
    return latest?.students.includes(student) ? [{ submission, latest }] : [];
  });
  own.sort((a, b) => a.latest.number - b.latest.number);
  const stays = own.find(
    ({ submission: { releasedAt } }, at) =>
      releasedAt !== null && releasedAt < (own[at + 1]?.latest.arrivedAt ?? 0),
  );
  return (stays ?? own.at(-1))?.submission ?? null;
}

/** "After withdrawing, nothing is submitted until the student submits again, although a grade for an earlier attempt stays." */
const isSubmitted = (work: Work, submission: Submission, student: Student) =>
  !submission.attempts.at(-1)?.isWithdrawn ||
  attemptsOf(submission, student).some((attempt) => pointsOf(work, submission, attempt, student) !== null);

function gradeOf(view: View, work: Work, lateDaysAvailable: number): Grade {
  const { student, now } = view;
  const found = submissionOf(work, student);
  const submission = found && isSubmitted(work, found, student) ? found : null;
  const owner = work.isForTeams ? student.team : student;
  const dueAt = dueDateOf(work, owner);
  const wasAway = (at: number) => student.timesAway.some(({ from, until }) => from <= at && at < until);
  const isOverdue =
    owner !== null && dueAt !== null && dueAt < now && !wasAway(work.reviewed?.dueAt ?? dueAt);

  const own = submission
    ? ownGradeOf(view, work, submission, lateDaysAvailable)
    : { ownPoints: attendancePointsOf(work, student), lateDays: 0, latestAmountOff: 0 };
  const entered = work.entered.get(student);
  const isExcused = entered === "excused";
  const points = isExcused ? null : (entered ?? own.ownPoints);
  const isMissing = work.canBeMissing && isOverdue && !submission && !isExcused && points === null;
  return {
    ...own,
    work,
    points,
    curvedPoints: points === null ? null : curved(work, points),
    isExcused,
    isMissing,
    isSubmitted: submission !== null,
  };
}

function isReleased(work: Work, submission: Submission, now: number): boolean {
  if (work.showsGrades !== "after_close")
    return work.showsGrades === "at_once" || submission.releasedAt !== null;
  return work.dueAt !== null && now > Math.max(work.dueAt, ...work.extensions.values());
}

function ownGradeOf(view: View, work: Work, submission: Submission, lateDaysAvailable: number): OwnGrade {
  const { term, student, reader, now } = view;
  const isSeen = reader === "staff" || isReleased(work, submission, now);
  const attempts = attemptsOf(submission, student);
  const chosen = attempts.find((attempt) => isSeen && attempt === submission.chosen);
  const dueAt = dueDateOf(work, submission.owner);
  const daysOf = (attempt: Attempt) =>
    isSeen && attempt.isWaived ? 0 : daysLate(attempt.arrivedAt, dueAt, term.timeZone);

  const couldCount = chosen ? [chosen] : work.countedAttempt === "latest" ? attempts.slice(-1) : attempts;
  const lateDays = Math.max(
    ...couldCount.map((attempt) => lateDaysTaken(work, daysOf(attempt), lateDaysAvailable)),
  );

  const results = (chosen ? [chosen] : attempts).flatMap((attempt) => {
    const points = pointsOf(work, submission, attempt, student);
    return points === null ? [] : [afterDeduction(work, daysOf(attempt) - lateDays, points)];
  });
  const latestAmountOff = attempts.map((attempt) => amountOff(work, daysOf(attempt) - lateDays)).at(-1) ?? 0;
  return { ownPoints: isSeen ? countedResult(work, results) : null, lateDays, latestAmountOff };
}

function countedResult(work: Work, results: readonly number[]): number | null {
  if (results.length === 0) return null;
  if (work.countedAttempt === "best") return Math.max(...results);
  if (work.countedAttempt === "mean") return rounded(sum(results) / results.length);
  return results.at(work.countedAttempt === "first" ? 0 : -1) ?? null;
}
