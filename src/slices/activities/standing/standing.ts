/**
 * One student's standing in one activity: their dates, their state and their grade. Every page, count, reminder,
 * calendar, forecast and export asks this function, and nothing else decides what is late or missing.
 */

import { hasCome, type Time } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import type { Dates } from "#contributions/assigned.ts";
import type { GradebookCell, GradeLock } from "#contributions/gradebook.ts";
import type { LateDays } from "#shared/grade-totals/late-days.ts";
import {
  type GradedAttempt,
  gradeOfWork,
  type Work,
  type WorkGrade,
} from "#shared/grade-totals/work-grade.ts";
import { type Chance, isCatchingUp } from "#slices/courses/api.ts";
import type { ActivityKind } from "../kind.ts";
import { acceptsLateWork } from "../kind.ts";
import type { WorkState } from "../schema.ts";
import type { ActivityRow, Facts } from "../tables.ts";
import { deadlineOf, dueAfterParent, shownDates } from "./dates.ts";
import { isAfterIn, isExpectedOf } from "./expected.ts";
import { passedInTrash, workOf } from "./lateness.ts";

/**
 * Who is looking. `own` is the student or their observer, who see released grades only. `staff` see all grades, but
 * nothing of anonymous work, and `staff_as_student` have both limits. `counter` is for numbers without names.
 * `system` sees everything, so its standings are never shown as they are.
 */
export type Reader = "own" | "staff" | "staff_as_student" | "counter" | "system";

/** Everything that a standing depends on. */
export interface Situation {
  readonly kind: ActivityKind;
  readonly activity: ActivityRow;
  /** What the student was assigned, and their extensions. For group work, that includes those of this group. */
  termsOf(ownerId: string | null): {
    readonly dates: Dates;
    readonly base: Dates;
    readonly isExtended: boolean;
  };
  readonly isAssigned: boolean;
  /** The student's id or, for group work, their group's. Null if they have no group. */
  readonly ownerId: string | null;
  readonly chance: Chance;
  /** When the course was archived, or null. */
  readonly stoppedAt: number | null;
  readonly facts: Facts;
  readonly cell: GradebookCell | undefined;
  /** The course's. It only matters with a late policy. */
  readonly timeZone: string;
  /** From when the class sees its grades. */
  readonly shownFrom: number;
  /** Their standing in the parent, for work that follows it. */
  readonly parent: Standing | undefined;
}

export interface Standing extends Dates {
  readonly state: WorkState;
  readonly isAssigned: boolean;
  readonly isExtended: boolean;
  /** When it becomes missing. Null if it never does for this student. */
  readonly missingAfter: number | null;
  readonly isMissing: boolean;
  /** Whether work that is done in person is past their date, and nothing of theirs has been scanned. They may have been absent. */
  readonly hasNoPaper: boolean;
  readonly isInProgress: boolean;
  readonly isSubmitted: boolean;
  readonly submittedAt: number | null;
  readonly isLate: boolean;
  /** The due date that their submission is held to. For group work, it's that of the group that submitted. Null if it passed in the trash, or before they could have submitted. */
  readonly lateAfter: number | null;
  /** That due date without extensions. */
  readonly usualDueAt: number | null;
  /** Their attempts with the rules for them, and the steps to the work's own grade. Both are null if its points simply count. */
  readonly work: Work | null;
  readonly steps: WorkGrade | null;
  /** Set while the result is locked in the gradebook. */
  readonly lock: GradeLock | null;
  /** Null unless the course has late days, and this work takes them. */
  readonly lateDays: LateDays | null;
  readonly isExcused: boolean;
  /** The id of their make-up for it, if that's the only reason why it's excused. */
  readonly makeUpId?: string;
  /** Set for a make-up that is for the whole class, until they take it. */
  readonly isOptional?: true;
  /** Whether they no longer owe it: it's submitted, graded or excused. */
  readonly isDone: boolean;
  /** Whose work it is or would be: a group's or the student's. Null if they need a group and have none. */
  readonly ownerId: string | null;
  readonly toGrade: number;
  /** The grade that the reader may see. */
  readonly hundredths: number | null;
  /** The points of the latest graded attempt, before any late deduction. */
  readonly givenHundredths: number | null;
  readonly gradedAt: number | null;
  readonly gradedBy: string | null;
  /** Whether the grade was entered in the gradebook. */
  readonly isOverride: boolean;
  /** When that was last entered or released. 0 if it isn't known. */
  readonly overriddenAt: number;
  /** Whether that is a 0 for missing work. It stops counting when they get more time or submit, and is never curved. */
  readonly isZeroForMissing: boolean;
  /** Whether the student sees the grade. */
  readonly isReleased: boolean;
  /** Since when they see the grade that the work itself got, or null. 0 if that was as they finished. */
  readonly releasedAt: number | null;
  /** Whether the reader must not learn anything about this student's work. */
  readonly isConcealed: boolean;
  readonly cellVersion: number;
  /** The maximum when the grade was entered in the gradebook, if it's another one now. */
  readonly earlierHundredthsMax: number | null;
}

/** A student who has done nothing yet. */
export const noFacts: Facts = {
  is_started: false,
  is_in_progress: false,
  is_submitted: false,
  submitted_at: null,
  group_id: null,
  to_grade: 0,
  hundredths: null,
  partial_hundredths: null,
  graded_at: null,
  graded_by: null,
  released_at: null,
  own_due_at: null,
  attempts: null,
};

/** The standing at `now`, as far as the reader may know it. */
export function standingOf(situation: Situation, reader: Reader, now: Time): Standing {
  const { kind, activity, stoppedAt } = situation;
  const isStudents = reader === "own" || reader === "staff_as_student";
  const isConcealed = activity.hides_names && (reader === "staff" || reader === "staff_as_student");
  // A gradebook cell belongs to a named student, so a count that took it into account would tell who has submitted anonymously.
  const cell = reader === "counter" && activity.hides_names ? undefined : situation.cell;
  const recorded = isConcealed ? noFacts : situation.facts;

  const own = ownDates(situation, recorded, situation.ownerId);
  const { dates, isExtended } = own;
  const deadline = deadlineOf(dates) ?? (kind.isInPerson ? activity.released_at : null);
  const acceptsLate = acceptsLateWork(kind, activity);
  const isAfter = isAfterIn(situation);
  const isWaived = !kind.isInPerson && passedInTrash(activity, deadline);
  const reachesDeadline = stoppedAt === null || isAfter(stoppedAt, deadline);
  const isOverdue = !isWaived && reachesDeadline && isAfter(now, deadline);
  const facts = isOverdue ? countedAsItIs(activity, recorded, deadline) : recorded;

  const isShown =
    facts.hundredths !== null && facts.released_at !== null && hasCome(situation.shownFrom, now);
  const seesGrade = !isStudents || isShown;
  const lock =
    isConcealed || (!seesGrade && facts.hundredths !== null) ? null : lockFor(facts, situation.cell);
  const isExpected =
    lock?.hundredths === null
      ? lock.isMissing
      : !isConcealed && !isWaived && isExpectedOf(situation, facts, dates, deadline);
  // Work that is done in person can be graded on its day, and a day without a time is stored as its end.
  const wasOwed = kind.isInPerson
    ? situation.isAssigned && !isConcealed && (deadline === null || hasCome(deadline - dayMs, now))
    : isExpected && isOverdue;
  // An attempt whose time is up is about to be submitted.
  const isTaking = kind.isTimed === true && facts.is_in_progress;
  const isAbsent = wasOwed && !isTaking && !facts.is_submitted && facts.hundredths === null;
  const entered = cell?.is_for_missing && !isAbsent ? null : (cell?.hundredths ?? null);
  const isEnteredShown =
    entered !== null &&
    (!cell?.is_held || isShown || (!kind.isReleasedByHand && hasCome(situation.shownFrom, now)));
  const override = isStudents && !(activity.posted && isEnteredShown) ? null : entered;
  const isReleased = activity.posted && (isEnteredShown || isShown);
  const isExcused = cell?.excused === true;
  const isZeroForMissing = override !== null && cell?.is_for_missing === true;
  const isDone = facts.is_submitted || facts.hundredths !== null || override !== null || isExcused;
  const isMissing = isExpected && isOverdue && !isDone && !isTaking;
  // The group that submitted it. The student may be in another one now.
  const ownerId = facts.group_id ?? situation.ownerId;
  const held = facts.group_id === null ? own : ownDates(situation, facts, ownerId);
  const dueAt = isCatchingUp(situation.chance, held.dates.dueAt) ? null : held.dates.dueAt;
  const isLate = acceptsLate && facts.submitted_at !== null && isAfter(facts.submitted_at, dueAt);
  // Most cells of a gradebook need none of this.
  const isPlain = activity.late_policy === "none" && facts.attempts === null && lock === null;
  const lateAfter = passedInTrash(activity, dueAt) ? null : dueAt;
  const work = isPlain
    ? null
    : workOf(activity, facts, { dueAt: lateAfter, timeZone: situation.timeZone, seesGrade });
  const steps = work && stepsOf(work, 0, lock);

  // The order of the checks matters.
  function stateOf(): WorkState {
    if (isTaking) return "draft";
    if (isExcused && isZeroForMissing) return "excused";
    if (override !== null || isShown) return "graded";
    if (facts.is_submitted) return isLate ? "late" : "submitted";
    if (isExcused) return "excused";
    if (isMissing) return "missing";
    if (stoppedAt !== null || isAfter(now, dates.closesAt) || (kind.isInPerson && isOverdue)) return "closed";
    const isWaiting = activity.due_after_ms !== null && facts.own_due_at === null;
    if (isWaiting) return isOverdue ? "closed" : "upcoming";
    if (dates.opensAt !== null && !hasCome(dates.opensAt, now)) return "upcoming";
    return facts.is_in_progress ? "draft" : "to_do";
  }

  return {
    ...dates,
    state: stateOf(),
    isAssigned: situation.isAssigned,
    isExtended,
    missingAfter: isExpected && reachesDeadline ? deadline : null,
    isMissing,
    hasNoPaper: kind.isInPerson === true && isAbsent && !isDone && (deadline === null || isOverdue),
    isInProgress: facts.is_in_progress,
    isSubmitted: facts.is_submitted,
    submittedAt: facts.submitted_at,
    isLate,
    lateAfter,
    usualDueAt: held.usualDueAt,
    work,
    steps,
    lock,
    lateDays: null,
    isExcused,
    isDone,
    ownerId,
    toGrade: facts.to_grade,
    hundredths: isStudents && !isReleased ? null : (override ?? steps?.hundredths ?? facts.hundredths),
    givenHundredths: seesGrade ? facts.hundredths : null,
    gradedAt: isStudents && !isShown ? null : facts.graded_at,
    gradedBy: isStudents && !isShown ? null : facts.graded_by,
    isOverride: override !== null,
    overriddenAt: override === null ? 0 : (cell?.shown_at ?? 0),
    isZeroForMissing,
    isReleased,
    releasedAt: isShown ? Math.max(facts.released_at ?? 0, situation.shownFrom) : null,
    isConcealed,
    cellVersion: cell?.version ?? 1,
    earlierHundredthsMax:
      override !== null && cell?.hundredths_max !== activity.points_max_hundredths
        ? (cell?.hundredths_max ?? null)
        : null,
  };
}

/** The standing once its work has these late days. */
export function withLateDays(standing: Standing, lateDays: LateDays): Standing {
  const { work, lock, hundredths } = standing;
  const steps = work && stepsOf(work, lateDays.spent, lock);
  return {
    ...standing,
    steps,
    hundredths: hundredths === null ? null : (steps?.hundredths ?? hundredths),
    lateDays: { ...lateDays, spent: lock?.lateDays ?? lateDays.spent },
  };
}

/** The late deduction of the attempt that counts. */
export function lateDeductionIn({ steps }: Standing): GradedAttempt | undefined {
  return steps?.attempts.find(({ attempt }) => attempt === steps.countedAttempt);
}

/** A lock ends when the work is graded again. */
function lockFor(facts: Facts, cell: GradebookCell | undefined): GradeLock | null {
  const lock = cell?.lock;
  return lock?.gradedAt === facts.graded_at && lock.givenHundredths === facts.hundredths ? lock : null;
}

/** A locked grade takes the place of the latest graded attempt's. */
function stepsOf(work: Work, lateDays: number, lock: GradeLock | null): WorkGrade {
  const steps = gradeOfWork(work, lateDays);
  const latest = steps.attempts.findLast(({ hundredths }) => hundredths !== null);
  if (lock === null || latest === undefined) return steps;
  const { latePercent, hundredths } = lock;
  const locked = { ...latest, latePercent, lateHundredths: null, hundredths };
  const attempts = steps.attempts.map((each) => (each === latest ? locked : each));
  return { attempts, countedAttempt: locked.attempt, hundredths };
}

function ownDates({ kind, activity, parent, termsOf }: Situation, facts: Facts, ownerId: string | null) {
  const { dates, base, isExtended } = termsOf(ownerId);
  if (activity.due_after_ms === null)
    return { dates: shownDates(kind, activity, dates), usualDueAt: base.dueAt, isExtended };
  const dueAt =
    facts.own_due_at ?? dueAfterParent(activity, parent === undefined ? null : deadlineOf(parent));
  return { dates: { ...dates, dueAt }, usualDueAt: dueAt, isExtended };
}

/** Unfinished work that has earned something counts as submitted once its time is up. */
function countedAsItIs({ graded: isGraded }: ActivityRow, facts: Facts, at: number | null): Facts {
  if (facts.is_submitted || facts.partial_hundredths === null) return facts;
  const graded = isGraded ? { hundredths: facts.partial_hundredths, graded_at: at, released_at: 0 } : {};
  return { ...facts, ...graded, is_submitted: true, submitted_at: at, is_in_progress: false };
}
