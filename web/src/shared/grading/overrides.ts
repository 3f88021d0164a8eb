/** Grades that were changed or curved in the gradebook, for pages that show an assignment's own grade. They must say the same. */
import type { Activity } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";

/** The points that count for a student instead of their work's own grade, if any. */
export function adjustedPoints(activity: Activity | undefined): number | undefined {
  return activity?.mine?.isAdjusted ? (activity.mine.points ?? undefined) : undefined;
}

/** The same by assignment, for the people who observe a student. */
export function useOverrides(courseId: string, studentId: string): ReadonlyMap<string, number> {
  const { data } = useRead("grades.getStudentGrades", { courseId, studentId });
  return new Map(
    (data?.cells ?? []).flatMap(({ columnId, points, curvedPoints, isOverride }) => {
      const counted = curvedPoints ?? (isOverride ? points : null);
      return counted === null ? [] : [[columnId, counted]];
    }),
  );
}
