/**
 * What happened in a term, and its rules today. This folder was written from the guides in `docs/teach` alone, by someone who
 * had not read Lyceum's calculation. It imports nothing from Lyceum: keep it that way, or agreeing with it proves nothing.
 */
export interface Term {
  readonly timeZone: string;
  readonly students: Student[];
  /** The oldest first. */
  readonly works: Work[];
  scheme: Scheme;
}

/** Staff see everything. A student only sees what is released. */
export type Reader = "staff" | "student";

export interface Student {
  readonly name: string;
  readonly joinedAt: number;
  hasLeft: boolean;
  team: Team | null;
}

export interface Team {
  readonly name: string;
}

/** Who submits work and gets an extension. */
export type Owner = Student | Team;

export interface Scheme {
  readonly isWeighted: boolean;
  readonly countsMissingAsZero: boolean;
  readonly categories: readonly Category[];
  readonly lateDays: number;
  readonly lateDaysPerWork: number | null;
}

export interface Category {
  readonly name: string;
  readonly weight: number;
  readonly drops: number;
}

export interface LatePolicy {
  readonly kind: "none" | "per_day" | "fixed";
  readonly percent: number;
  /** The share of the points that always remains, with a percentage per day. */
  readonly floorPercent: number;
}

export type CountedAttempt = "best" | "latest" | "first" | "mean";

export interface Work {
  readonly title: string;
  readonly isForTeams: boolean;
  readonly questions: readonly Question[];
  readonly submissions: Submission[];
  readonly extensions: Map<Owner, number>;
  /** What was entered in the gradebook. */
  readonly entered: Map<Student, number | "excused">;
  maximum: number;
  dueAt: number | null;
  latePolicy: LatePolicy;
  countedAttempt: CountedAttempt;
  category: string | null;
  isCounted: boolean;
  isHidden: boolean;
  isDeleted: boolean;
}

export interface Question {
  points: number;
  /** The right option, or null if a person grades the answers. */
  key: number | null;
  rule: "key" | "full_credit" | "dropped";
}

export interface Submission {
  readonly owner: Owner;
  readonly attempts: Attempt[];
  /** Members of a team who got other points than the rest. */
  readonly memberPoints: Map<Student, number>;
  chosen: Attempt | null;
  isReleased: boolean;
}

export interface Attempt {
  readonly arrivedAt: number;
  readonly students: readonly Student[];
  /** One for each of the work's questions. */
  readonly answers: readonly Answer[];
  /** The score that was applied, from tests or from whatever else scores the work by itself. */
  score: number | null;
  byHand: HandGrade | null;
  isWithdrawn: boolean;
  isWaived: boolean;
}

export interface Answer {
  readonly option: number | null;
  byHand: HandGrade | null;
}

export interface HandGrade {
  /** What the grader entered, or the rubric's total. Without any, deductions come off the maximum. */
  readonly points: number | null;
  readonly deductions: readonly Deduction[];
  /** The tests' score that the grader saw, if their points are on top of it. */
  readonly scoreSeen: number | null;
}

export interface Deduction {
  points: number;
}
