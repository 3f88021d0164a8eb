/** Which grades the gradebook's own commands can change. */

import { gradeKey } from "#contributions/grades.ts";
import type { School } from "#contributions/subject.ts";
import type { GradeScope } from "#kernel/contributions/grade-changes.ts";
import { hasLateDays } from "#slices/activities/api.ts";

interface Asking<Input> extends School {
  readonly input: Input & { readonly courseId: string };
}

/** The scheme only changes single grades through late days. */
export async function gradesOfScheme(
  question: Asking<{ readonly lateDays?: number | undefined }>,
): Promise<GradeScope> {
  const { courseId, lateDays = 0 } = question.input;
  const changesWork = lateDays > 0 || (await hasLateDays(question, courseId));
  return { courseId, activityIds: changesWork ? undefined : [], withTotals: true };
}

/** An excuse or an entered grade gives the work's late days to other work. */
export function gradesOfCells(
  courseId: string,
  cells: readonly { readonly columnId: string; readonly studentId: string }[],
): GradeScope {
  const given = new Set(cells.map(({ columnId, studentId }) => gradeKey(columnId, studentId)));
  return {
    courseId,
    activityIds: [...new Set(cells.map(({ columnId }) => columnId))],
    studentIds: [...new Set(cells.map(({ studentId }) => studentId))],
    isGiven: (activityId, studentId) => given.has(gradeKey(activityId, studentId)),
  };
}
