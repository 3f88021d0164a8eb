import { afterDeduction, amountOff, daysLate, dueDateOf, lateDaysTaken } from "./lateness.ts";
import { attendancePointsOf, curved, pointsOf, rounded, sum } from "./points.ts";
import type {
  Attempt,
  Category,
  GradeState,
  Owner,
  Reader,
  Student,
  Submission,
  Term,
  Work,
} from "./record.ts";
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
    const improved = place?.replaces?.isMakeUp === false ? place.replaces.works : [];
    const isInTotal = (each: Work) => !each.isDeleted && each.isCounted && hasWeight(term, each);
    const reachesTotal = place && (place === work || work.isCounted) && [place, ...improved].some(isInTotal);
    const canMatter = reachesTotal && work.maximum > 0 && !work.entered.has(student);
    const available = Math.min(lateDaysLeft, term.scheme.lateDaysPerWork ?? lateDaysLeft);
    const grade = gradeOf(view, work, canMatter ? available : 0);
    lateDaysLeft -= grade.lateDays;
    grades.push({ ...grade, isMissing: grade.isMissing && place !== undefined && !originalOf(work) });
  }
  const placed = grades.flatMap(({ work, curvedPoints, isMissing }) => {
    const original = places.get(work);
    const place = original && !isVisible(original) ? { ...work, category: original.category } : original;
    const earned = curvedPoints ?? (isMissing && term.scheme.countsMissingAsZero ? 0 : null);
    if (!place || !isVisible(work) || earned === null) return [];
    return [{ ...inPlaceOf(place, work, earned), category: categoryOf(term, place), place, isMissing }];
  });
  const totals = choicesOfBetterGrades(placed).flatMap((choice) => {
    const counted = choice.filter(({ place }) => place.isCounted && hasWeight(term, place));
    return totalOf(counted, term.scheme.isWeighted) ?? [];
  });
  const percent = totals.length === 0 ? null : lessAbsences(Math.max(...totals), term, student);
  return { grades, lateDaysLeft, percent };
}

function categoryOf({ scheme }: Term, work: Work): Category | null {
  const name = work.category ?? (scheme.isWeighted ? scheme.defaultCategory : null);
  return scheme.categories.find((category) => category.name === name) ?? null;
}

const hasWeight = (term: Term, work: Work) =>
  !term.scheme.isWeighted || (categoryOf(term, work)?.weight ?? 0) > 0;

const attemptsOf = (submission: Submission, student: Student) =>
  submission.attempts.filter((attempt) => !attempt.isWithdrawn && attempt.students.includes(student));

/**
 * "They keep the attempts that they took part in", unless they left without a grade while the work was withdrawn. A new
 * group's work counts instead, unless they had a released grade.
 */
export function submissionOf(work: Work, student: Student): Submission | null {
  const all = work.submissions.flatMap((submission) =>
    submission.attempts.map((attempt) => ({ submission, attempt })),
  );
  let counting: Submission | null = null;
  for (const { submission, attempt } of all.sort((a, b) => a.attempt.number - b.attempt.number)) {
    const before: Submission | null = counting;
    const previous = submission.attempts[submission.attempts.indexOf(attempt) - 1];
    const grade = attempt.gradesBefore.get(student);
    if (attempt.students.includes(student) && grade !== "released") counting = submission;
    else if (counting === submission && !grade && previous?.isWithdrawn) counting = null;
    // "If that is withdrawn before it has a grade, their earlier work counts again."
    if (counting === submission && attempt.isWithdrawn && !(grade && before === submission)) {
      const earlier: Submission | undefined = work.submissions.find((other) => {
        const soFar = other.attempts.filter(({ number }) => number < attempt.number);
        return (
          other !== submission &&
          !soFar.at(-1)?.isWithdrawn &&
          attemptsOf(other, student).some((own) => soFar.includes(own))
        );
      });
      counting = earlier ?? submission;
    }
  }
  const isInLatest = ({ attempts }: Submission) => attempts.at(-1)?.students.includes(student);
  return counting ?? work.submissions.find(isInLatest) ?? null;
}

/** Whether a student has a grade for the work now. */
export function gradeStateOf(work: Work, student: Student): GradeState | null {
  const submission = submissionOf(work, student);
  if (!submission || !hasPoints(work, submission, student)) return null;
  return submission.releasedTo.has(student) ? "released" : "unreleased";
}

const hasPoints = (work: Work, submission: Submission, student: Student) =>
  attemptsOf(submission, student).some((attempt) => pointsOf(work, submission, attempt, student) !== null);

/** "After withdrawing, nothing is submitted until the student submits again, although a grade for an earlier attempt stays." */
const isSubmitted = (work: Work, submission: Submission, student: Student) =>
  !submission.attempts.at(-1)?.isWithdrawn || hasPoints(work, submission, student);

/**
 * "Extending a deadline to a time that has already passed only forgives lateness. It never makes work missing. Students who
 * have left a group keep the deadline that it had when they left, unless they come back while it has more time."
 */
function dueDateToMiss(work: Work, owner: Owner | null, leftAt = Number.POSITIVE_INFINITY): number | null {
  const usual = work.dueAt;
  if (usual === null) return null;
  const own = work.extensionChanges.filter((change) => change.owner === owner && change.at <= leftAt);
  // A deadline that was replaced in the same millisecond never applied.
  const applied = own.filter(({ at }, index) => at !== own[index + 1]?.at);
  const given = [{ at: 0, dueAt: null }, ...applied].map(({ at, dueAt }) => ({
    at,
    dueAt: Math.max(usual, dueAt ?? usual),
  }));
  const [inTime, next] = given.slice(given.findLastIndex(({ at, dueAt }) => at <= dueAt));
  return Math.min(...[inTime?.dueAt, next?.at, given.at(-1)?.dueAt].flatMap((at) => at ?? []));
}

/**
 * "Group work is only missing for a student who was in a group, now or earlier, when that group's deadline passed". These
 * are the times when the student left such a team. For their current team, it's Infinity.
 */
function teamsLeftAfterDeadline(work: Work, { moves, team }: Student): number[] {
  const all = [...moves, { at: Number.POSITIVE_INFINITY, from: team }];
  const inTime = all.flatMap(({ at: leftAt, from }, index) => {
    const dueAt = from && dueDateToMiss(work, from, leftAt);
    return dueAt !== null && (moves[index - 1]?.at ?? 0) <= dueAt ? { from, leftAt, dueAt } : [];
  });
  const cameBack = ({ from, leftAt }: (typeof inTime)[number]) =>
    inTime.some((later) => later.from === from && later.leftAt > leftAt && Number.isFinite(later.leftAt));
  return inTime.flatMap((each) => (each.dueAt < each.leftAt && !cameBack(each) ? each.leftAt : []));
}

function gradeOf(view: View, work: Work, lateDaysAvailable: number): Grade {
  const { student, now } = view;
  const found = submissionOf(work, student);
  const submission = found && isSubmitted(work, found, student) ? found : null;
  const owner = work.isForTeams ? student.team : student;
  const dueAt = dueDateOf(work, owner);
  const wasAway = (at: number) => student.timesAway.some(({ from, until }) => from <= at && at < until);
  const left = work.isForTeams ? teamsLeftAfterDeadline(work, student) : [Number.POSITIVE_INFINITY];
  const couldMeet = (at: number) =>
    !wasAway(work.reviewed?.dueAt ?? at) &&
    !wasAway(work.reviewed?.dueAt ?? dueDateToMiss(work, owner) ?? at);
  const isOverdue =
    dueAt !== null && dueAt < now && left.some((at) => Number.isFinite(at) || couldMeet(dueAt));

  const own = submission
    ? ownGradeOf(view, work, submission, lateDaysAvailable)
    : { ownPoints: attendancePointsOf(work, student), lateDays: 0, latestAmountOff: 0 };
  const entered = work.entered.get(student);
  const isExcused = entered === "excused";
  const points = isExcused ? null : entered === undefined ? own.ownPoints : rounded(entered);
  const isMissing = work.canBeMissing && isOverdue && !submission && !isExcused && points === null;
  return {
    ...own,
    work,
    points,
    curvedPoints: points === null ? null : curved(work, points),
    isExcused,
    isMissing,
    isSubmitted: submission?.attempts.at(-1)?.isWithdrawn === false,
  };
}

function isReleased({ student, now }: View, work: Work, submission: Submission): boolean {
  if (work.showsGrades !== "after_close")
    return work.showsGrades === "at_once" || submission.releasedTo.has(student);
  return work.dueAt !== null && now > Math.max(work.dueAt, ...work.extensions.values());
}

function ownGradeOf(view: View, work: Work, submission: Submission, lateDaysAvailable: number): OwnGrade {
  const { term, student, reader } = view;
  const isSeen = reader === "staff" || isReleased(view, work, submission);
  // "While work is withdrawn, only its attempts that have points take any."
  const attempts = attemptsOf(submission, student).filter(
    (attempt) =>
      !submission.attempts.at(-1)?.isWithdrawn || pointsOf(work, submission, attempt, student) !== null,
  );
  const chosen = attempts.find(
    (attempt) =>
      isSeen && attempt === submission.chosen && pointsOf(work, submission, attempt, student) !== null,
  );
  const dueAt = dueDateOf(work, submission.owner);
  const daysOf = (attempt: Attempt) =>
    isSeen && attempt.isWaived ? 0 : daysLate(attempt.arrivedAt, dueAt, term.timeZone);

  const couldCount = chosen ? [chosen] : attempts;
  const lateDays = Math.max(
    ...couldCount.map((attempt) => lateDaysTaken(work, daysOf(attempt), lateDaysAvailable)),
  );

  // "If the first or the latest attempt counts, the student has no grade until that one has."
  const quizAttempts = {
    first: attempts.slice(0, 1),
    latest: attempts.slice(-1),
    best: attempts,
    mean: attempts,
  };
  const compared = work.questions.length > 0 ? quizAttempts[work.countedAttempt] : attempts;
  const results = (chosen ? [chosen] : compared).flatMap((attempt) => {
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
  return results.at(-1) ?? null;
}
