/** Grades that were changed or curved in the gradebook, for pages that show an assignment's own grade. They must say the same. */
import { useRead } from "../../client/data.ts";

/** The points that count instead of the assignment's own grade, by assignment. As the student sees them. */
export function useOverrides(courseId: string, studentId?: string): ReadonlyMap<string, number> {
  const { data } = useRead("grades.getStudentGrades", {
    courseId,
    ...(studentId === undefined ? {} : { studentId }),
  });
  return new Map(
    (data?.cells ?? []).flatMap(({ columnId, points, curvedPoints, isOverride }) => {
      const counted = curvedPoints ?? (isOverride ? points : null);
      return counted === null ? [] : [[columnId, counted]];
    }),
  );
}
