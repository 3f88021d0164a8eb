/**
 * What happened in a term, and its rules today. This folder is model-written, from the guides in `docs/teach` and without
 * reading Lyceum's calculation. It imports nothing from Lyceum: keep it that way, or agreeing with it proves nothing.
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
  /** The times when they weren't in the course: before they joined, and after they left. */
  readonly timesAway: Period[];
  hasLeft: boolean;
  team: Team | null;
  teamBeforeLeaving: Team | null;
  /** When they first got a team. Infinity until then. */
  firstTeamAt: number;
  extraLateDays: number;
}

export interface Period {
  readonly from: number;
  until: number;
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
  /** Where work without a category counts, with weights. */
  readonly defaultCategory: string | null;
  readonly lateDays: number;
  readonly lateDaysPerWork: number | null;
  readonly absences: AbsenceRule | null;
}

/** The deductions are in percentage points. */
export interface AbsenceRule {
  readonly allowed: number;
  readonly deductionEach: number;
  readonly deductionMax: number | null;
}

export interface Category {
  readonly name: string;
  readonly weight: number;
  readonly drops: number;
  /** From the best grade down. Empty if grades aren't weighted by rank. */
  readonly rankWeights: readonly number[];
}

export interface LatePolicy {
  readonly kind: "none" | "per_day" | "fixed";
  readonly unit: "percent_of_grade" | "percent_of_maximum" | "points";
  readonly amount: number;
  /** With a deduction per day, the rest of 100% is the most that is deducted. */
  readonly floorPercent: number;
}

export type CountedAttempt = "best" | "latest" | "first" | "mean";

export interface Work {
  readonly title: string;
  readonly isForTeams: boolean;
  /** Whether a rubric adds to its tests. */
  readonly needsRubric?: boolean;
  /** False if Lyceum can't know that nothing was submitted. */
  readonly canBeMissing: boolean;
  readonly questions: readonly Question[];
  readonly submissions: Submission[];
  readonly extensions: Map<Owner, number>;
  /** The teams that each student has left while they had an extension. */
  readonly keptExtensions: Map<Student, Team[]>;
  /** For students who got a deadline after it had passed: when that was. */
  readonly owedSince: Map<Student, number>;
  /** What was entered in the gradebook. */
  readonly entered: Map<Student, number | "excused">;
  /** Whose entered grade waits for a release. */
  readonly held: Set<Student>;
  readonly attendance: Attendance | null;
  /** For a peer review: the assignment that it's about. */
  readonly reviewed: Work | null;

  /** When students see their grades. With `on_release`, each submission is released by itself. */
  showsGrades: "on_release" | "at_once" | "after_close";
  curve: Curve | null;
  replaces: Replacement | null;
  maximum: number;
  dueAt: number | null;
  /** For an exam on paper: when its papers were first returned. */
  returnedAt: number | null;
  latePolicy: LatePolicy;
  countedAttempt: CountedAttempt;
  category: string | null;
  isCounted: boolean;
  isHidden: boolean;
  isDeleted: boolean;
}

export interface Replacement {
  readonly isMakeUp: boolean;
  /** A make-up's original, or the work of which a better grade replaces one. */
  readonly works: readonly Work[];
}

export interface Curve {
  readonly method: "add" | "multiply";
  readonly amount: number;
  readonly isCapped: boolean;
}

export type Mark = "present" | "late" | "absent" | "excused";

export interface Attendance {
  readonly classes: readonly Map<Student, Mark>[];
  freeAbsences: number;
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
  chosen: Attempt | null;
  /** Someone who joins the team afterward needs a release of their own. */
  readonly releasedTo: Set<Student>;
}

export interface Attempt {
  /** Its place among all attempts at the work, because several can arrive at the same moment. */
  readonly number: number;
  readonly arrivedAt: number;
  readonly students: readonly Student[];
  /** Who had points for this submission when the attempt arrived. */
  readonly gradedBefore: readonly Student[];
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
  /** What the grader entered, or the rubric's total. Without any, it's the maximum at that time. */
  points: number;
  /** For members of a team who got other points than the rest: their own, before the deductions. */
  readonly memberPoints: Map<Student, number>;
  readonly deductions: readonly Deduction[];
  /** The tests' score that the grader saw, if their points are on top of it. */
  readonly scoreSeen: number | null;
}

export interface Deduction {
  points: number;
}
