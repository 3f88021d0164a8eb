import type { PortableKindName } from "#contributions/portable.ts";
import type { GradeScope } from "#kernel/contributions/grade-changes.ts";

const gradingRules: readonly string[] = [
  "grade_category",
  "grading_scheme",
  "attendance_rules",
] satisfies PortableKindName[];

/** The grades of other work that can change when an item of this kind comes or goes. */
export const gradesRuledBy = (kind: string, courseId: string): GradeScope | null =>
  gradingRules.includes(kind) ? { courseId, withTotals: true } : null;
