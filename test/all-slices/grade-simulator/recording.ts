/** Adds to the record what every kind of work has in common. */
import { hasPoints, hasSubmittedWithOthers, submissionOf } from "./calculation/grades.ts";
import { couldMeet, dueDateOf, ownDueDateOf } from "./calculation/lateness.ts";
import type {
  Attempt,
  HandGrade,
  LatePolicy,
  Student,
  Submission,
  Team,
  Work,
} from "./calculation/record.ts";
import type { Play } from "./play.ts";

export const noLatePolicy: LatePolicy = {
  kind: "none",
  unit: "percent_of_grade",
  amount: 0,
  floorPercent: 0,
};

export function recordWork(play: Play, given: Pick<Work, "title" | "maximum"> & Partial<Work>): Work {
  const work: Work = {
    ...{
      isForTeams: false,
      canBeMissing: true,
      questions: [],
      submissions: [],
      attendance: null,
      reviewed: null,
    },
    ...{
      extensions: new Map(),
      keptExtensions: new Map(),
      owedSince: new Map(),
      entered: new Map(),
      held: new Set(),
      dueAt: null,
      returnedAt: null,
      latePolicy: noLatePolicy,
      countedAttempt: "best",
    },
    ...{
      showsGrades: "at_once",
      category: null,
      curve: null,
      replaces: null,
      isCounted: true,
      isHidden: false,
      isDeleted: false,
    },
    ...given,
  };
  play.record.works.push(work);
  play.tell(
    `${work.title}: has ${work.maximum} points, is due ${play.dateOf(work.dueAt)}, counts the ${work.countedAttempt} attempt, ` +
      `deducts ${describePolicy(work.latePolicy)}, shows grades ${work.showsGrades}`,
  );
  return work;
}

export function describePolicy({ kind, unit, amount, floorPercent }: LatePolicy): string {
  if (kind === "none") return "nothing";
  return `${amount} ${unit}${kind === "fixed" ? "" : ` a day down to ${floorPercent}%`}`;
}

/** An attempt that arrives now. For team work, it's by everyone who is in the team at this moment. */
export function recordAttempt(
  play: Play,
  work: Work,
  student: Student,
  given: Partial<Attempt> = {},
): Attempt {
  const team = work.isForTeams ? student.team : null;
  const owner = team ?? student;
  const submission: Submission = work.submissions.find((each) => each.owner === owner) ?? {
    owner,
    attempts: [],
    chosen: null,
    releasedTo: new Set(),
  };
  if (submission.attempts.length === 0) work.submissions.push(submission);
  const isLate = play.now() > (dueDateOf(work, owner) ?? Number.POSITIVE_INFINITY);
  const takesPart = (each: Student) =>
    each.team === team && !(isLate && hasSubmittedWithOthers(work, each, owner));
  const attempt: Attempt = {
    number: work.submissions.flatMap(({ attempts }) => attempts).length,
    arrivedAt: play.now(),
    students: team ? play.enrolled().filter(takesPart) : [student],
    gradedBefore: play.players.filter((each) => hasPoints(work, submission, each)),
    ...{ answers: [], score: null, byHand: null, isWithdrawn: false, isWaived: false },
    ...given,
  };
  submission.attempts.push(attempt);
  return attempt;
}

/** The team that a student has submitted the work with. */
function ownerOfSubmitted(work: Work, student: Student) {
  const submission = submissionOf(work, student);
  const stands =
    submission && (!submission.attempts.at(-1)?.isWithdrawn || hasPoints(work, submission, student));
  return stands ? submission.owner : undefined;
}

/** Records a change of deadlines. "Extending a deadline to a time that has passed never makes work missing", and neither does a new team. */
export function recordDeadlines(
  play: Play,
  works: readonly Work[],
  students: readonly Student[],
  change: () => void,
): void {
  const pairs = works.flatMap((work) => students.map((student) => ({ work, student })));
  const dueAtOf = ({ work, student }: (typeof pairs)[number]) =>
    ownDueDateOf(work, student, ownerOfSubmitted(work, student)) ?? Number.POSITIVE_INFINITY;
  const hadNoChance = pairs.filter(
    (each) => dueAtOf(each) < play.now() && !couldMeet(each.work, each.student, dueAtOf(each)),
  );
  change();
  for (const each of hadNoChance)
    if (dueAtOf(each) < play.now() && couldMeet(each.work, each.student, dueAtOf(each)))
      each.work.owedSince.set(each.student, play.now());
}

/** A student joins a team, or with null has none. */
export function recordTeam(play: Play, student: Student, team: Team | null): void {
  const works = play.record.works.filter(({ isForTeams }) => isForTeams);
  recordDeadlines(play, works, [student], () => {
    for (const work of works) {
      const old = student.team;
      const keeps = old !== null && work.extensions.has(old) && !ownerOfSubmitted(work, student);
      const kept = [...(work.keptExtensions.get(student) ?? []), ...(keeps ? [old] : [])];
      work.keptExtensions.set(
        student,
        kept.filter((each) => each !== (ownerOfSubmitted(work, student) ?? team)),
      );
    }
    student.team = team;
    if (team) student.firstTeamAt = Math.min(student.firstTeamAt, play.now());
  });
}

export const attemptsBy = (work: Work, student: Student) =>
  work.submissions.find(({ owner }) => owner === student)?.attempts ?? [];

export const handGrade = (points: number, given: Partial<HandGrade> = {}): HandGrade => ({
  ...{ points, deductions: [], memberPoints: new Map(), scoreSeen: null },
  ...given,
});
