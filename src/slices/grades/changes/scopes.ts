/** Which grades the gradebook's own commands can change. */

import { gradeKey } from "#contributions/grades.ts";
import type { School } from "#contributions/subject.ts";
import type { GradeScope } from "#kernel/contributions/grade-changes.ts";
import { hasLateDays } from "#slices/activities/api.ts";

interface Asking<Input> extends School {
  readonly input: Input & { readonly courseId: string };
}

/** The grades that a change of the grading scheme can affect: all totals, but single grades only if the course has late days. */
export async function gradesOfScheme(
  question: Asking<{ readonly lateDays?: number | undefined }>,
): Promise<GradeScope> {
  const { courseId, lateDays = 0 } = question.input;
  const changesWork = lateDays > 0 || (await hasLateDays(question, courseId));
  return { courseId, activityIds: changesWork ? undefined : [], withTotals: true };
}

/** The grades that setting these cells can affect. An excuse or an entered grade frees the work's late days for other work. */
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
