/**
 * The one rule for students who have left a course. Their work stays, and can still be matched with them and graded,
 * because they may come back. It's in no total, queue or statistic of the class's grades. Records of what happened, such as
 * a game's ranking, a survey's responses and what each grader gave, don't change afterward.
 */
import { timeOfId } from "#base/ids.ts";
import type { Database } from "#engines/store/port.ts";
import { studentsQuery } from "#slices/courses/api.ts";
import type { ActivityRow } from "../tables.ts";

/**
 * Students who left after this time are still expected to submit. While names are hidden, that's everyone who may have
 * submitted. Otherwise, ending an enrollment would show whether that student had.
 */
export const expectedIfLeftAfter = ({ id, hides_names }: Pick<ActivityRow, "id" | "hides_names">) =>
  hides_names ? timeOfId(id) : Number.MAX_SAFE_INTEGER;

/** Everyone who has ever been a student of the course, or those of them in `among`, and whose work is counted. */
export async function loadClass(database: Database, courseId: string, among?: ReadonlySet<string>) {
  const rows = await studentsQuery(database, courseId).execute();
  const isEnrolled = new Map(
    rows
      .filter(({ personId }) => among?.has(personId) ?? true)
      .map((row) => [row.personId, row.isEnrolled === 1]),
  );
  const leftAt = new Map(rows.map((row) => [row.personId, Number(row.leftAt)]));
  return {
    studentIds: [...isEnrolled.keys()],
    isEnrolled: (studentId: string) => isEnrolled.get(studentId) === true,
    isExpected: (activity: ActivityRow, studentId: string) =>
      isEnrolled.get(studentId) === true || (leftAt.get(studentId) ?? 0) > expectedIfLeftAfter(activity),
    /** Anonymous work stays in the counts. Otherwise, ending an enrollment would show whether that student's is graded. */
    isCounted: (activity: Pick<ActivityRow, "hides_names">, studentId: string) =>
      isEnrolled.get(studentId) === true || (activity.hides_names && isEnrolled.has(studentId)),
  };
}
