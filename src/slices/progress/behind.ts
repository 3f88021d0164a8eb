/** Who has fallen behind and why, as reasons that people can understand, not as a score. */
import { dayMs } from "#base/time-units.ts";
import type { BehindReason, StudentProgress } from "./schema.ts";

/** Students are reported after this many days without activity. */
export const inactiveDays = 14;
/** Reading is only compared once the median student has read this share of the materials. */
const comparedShareMin = 0.2;
const lateMin = 2;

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
  const quietDays = Math.floor((now - (lastActiveAt ?? since)) / dayMs);
  if (hasContents && quietDays >= inactiveDays)
    reasons.push({ kind: "inactive", count: lastActiveAt === null ? null : quietDays, of: null });
  if (median >= comparedShareMin && count.materials > 0 && shareOf(student) < median / 2)
    reasons.push({ kind: "reading", count: count.read, of: Math.round(median * count.materials) });
  if (late >= lateMin && late * 2 > count.handedIn) reasons.push({ kind: "late", count: late, of: null });
  return reasons;
}

/** The sort key: more missing work first, then more reasons. */
export function weightOf({ reasons, missing }: Pick<StudentProgress, "reasons" | "missing">): number {
  return missing * 10 + reasons.length;
}
