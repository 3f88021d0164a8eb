/** Who has fallen behind and why, as reasons that people can understand, not as a score. */
import { dayMs } from "#base/time-units.ts";
import type { GradeStanding } from "#slices/courses/api.ts";
import type { BehindReason, StudentProgress } from "./schema.ts";

/** Students are reported after this many days without activity. */
export const inactiveDays = 14;
/** Reading is only compared once the median student has read this share of the materials. */
const comparedShareMin = 0.2;
const lateMin = 2;
/** In percent, for courses without letter grades. */
const usualPassMark = 50;
/** Grades are falling if the latest ones are this many percentage points below the earlier ones. */
const fallMin = 20;
const latestGrades = 2;

export interface ClassFacts {
  readonly now: number;
  /** Whether there was anything to do in the course. */
  readonly hasContents: boolean;
  /** What half of the class has read or exceeded, as a share of what counts for each student. */
  readonly medianShare: number;
}

export interface StudentFacts extends Pick<StudentProgress, "count" | "late" | "missing" | "lastActiveAt"> {
  /** Assignments that were due for them. */
  readonly due: number;
  /** When they joined the course. */
  readonly since: number;
  /** Undefined without a gradebook. */
  readonly standing?: GradeStanding | undefined;
}

export function medianShare(students: readonly Pick<StudentFacts, "count">[]): number {
  const shares = students.map(shareOf).sort((one, other) => one - other);
  return shares.at(Math.floor((shares.length - 1) / 2)) ?? 0;
}

function shareOf({ count: { read, materials } }: Pick<StudentFacts, "count">): number {
  return materials === 0 ? 0 : read / materials;
}

/** Why a student has fallen behind, most important reason first. Empty if they haven't. */
export function reasonsOf(
  student: StudentFacts,
  { now, hasContents, medianShare: median }: ClassFacts,
): BehindReason[] {
  const { count, late, missing, due, lastActiveAt, since } = student;
  const reasons: BehindReason[] = [];
  if (missing > 0) reasons.push({ kind: "missing", count: missing, of: due });
  if (student.standing !== undefined) reasons.push(...gradeReasons(student.standing));
  const quietDays = Math.floor((now - (lastActiveAt ?? since)) / dayMs);
  if (hasContents && quietDays >= inactiveDays)
    reasons.push({ kind: "inactive", count: lastActiveAt === null ? null : quietDays, of: null });
  if (median >= comparedShareMin && count.materials > 0 && shareOf(student) < median / 2)
    reasons.push({ kind: "reading", count: count.read, of: Math.round(median * count.materials) });
  if (late >= lateMin && late * 2 > count.handedIn) reasons.push({ kind: "late", count: late, of: null });
  return reasons;
}

function gradeReasons({ total, passMark, grades }: GradeStanding): BehindReason[] {
  const reasons: BehindReason[] = [];
  const expected = passMark ?? usualPassMark;
  if (total !== null && total < expected)
    reasons.push({ kind: "low_grade", count: Math.floor(total), of: Math.ceil(expected) });
  if (grades.length <= latestGrades) return reasons;
  const mean = (some: readonly number[]) => Math.round(some.reduce((sum, each) => sum + each) / some.length);
  const [earlier, latest] = [mean(grades.slice(0, -latestGrades)), mean(grades.slice(-latestGrades))];
  if (earlier - latest >= fallMin) reasons.push({ kind: "falling_grades", count: latest, of: earlier });
  return reasons;
}

/** The sort key, a whole number. A total of 0% weighs as much as three missing assignments. Each reason adds a little. */
export function weightOf({ reasons, missing }: Pick<StudentProgress, "reasons" | "missing">): number {
  const low = reasons.find(({ kind }) => kind === "low_grade");
  const shortfall = low?.of ? 1 - (low.count ?? 0) / low.of : 0;
  return missing * 10 + Math.round(30 * shortfall) + reasons.length;
}
