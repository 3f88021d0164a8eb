/** Adds to the record what every kind of work has in common. */
import { gradeStateOf } from "./calculation/grades.ts";
import type { Attempt, HandGrade, LatePolicy, Student, Submission, Work } from "./calculation/record.ts";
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
      extensionChanges: [],
      entered: new Map(),
      dueAt: null,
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
  const attempt: Attempt = {
    number: work.submissions.flatMap(({ attempts }) => attempts).length,
    arrivedAt: play.now(),
    students: team ? play.enrolled().filter((each) => each.team === team) : [student],
    gradesBefore: new Map(team ? play.players.map((each) => [each, gradeStateOf(work, each)]) : []),
    ...{ answers: [], score: null, byHand: null, isWithdrawn: false, isWaived: false },
    ...given,
  };
  submission.attempts.push(attempt);
  return attempt;
}

export const attemptsBy = (work: Work, student: Student) =>
  work.submissions.find(({ owner }) => owner === student)?.attempts ?? [];

export const handGrade = (points: number, given: Partial<HandGrade> = {}): HandGrade => ({
  ...{ points, deductions: [], memberPoints: new Map(), scoreSeen: null },
  ...given,
});
