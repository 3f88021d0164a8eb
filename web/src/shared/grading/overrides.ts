/** Grades that were changed in the gradebook, for pages that show an assignment's own grade. They must say the same. */
import { useRead } from "../../client/data.ts";

/** The points that count instead of the assignment's own grade, by assignment. As the student sees them. */
export function useOverrides(courseId: string, studentId?: string): ReadonlyMap<string, number> {
  const { data } = useRead("grades.getStudentGrades", {
    courseId,
    ...(studentId === undefined ? {} : { studentId }),
  });
  const changed = data?.cells.filter(({ isOverride }) => isOverride) ?? [];
  return new Map(changed.flatMap(({ columnId, points }) => (points === null ? [] : [[columnId, points]])));
}
