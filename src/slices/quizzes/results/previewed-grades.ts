/** The grades that a regrade would change, as its preview lists them. */
import { z } from "zod";
import { present } from "#base/assert.ts";
import type { Database } from "#engines/store/port.ts";
import { type pageFields, pageOf } from "#kernel/declare/paging.ts";
import { studentIdsOf, studentsByName } from "#slices/courses/api.ts";
import type { QuizzesTable } from "../tables.ts";
import type { AttemptsForecast } from "./forecast.ts";
import { gradeOf, pointsOf } from "./grade.ts";

const gradeField = z.number().nullable().meta({ description: "Null while answers wait for a grader." });
const Change = z
  .object({ studentId: z.string(), name: z.string(), before: gradeField, after: gradeField })
  .meta({ id: "QuizGradeChange" });

/** A page of grades, and the counts for all pages. */
export const PreviewedGrades = pageOf(Change).extend({
  raised: z.int().meta({ description: "How many grades go up, or are complete for the first time." }),
  lowered: z.int().meta({ description: "How many go down, or wait for a grader again." }),
  pending: z.int().meta({ description: "Attempts whose points change, but that still wait for a grader." }),
});

/** The current students whose grade would change, by name. */
export async function previewedGrades(
  db: Database,
  { quiz, forecasts }: { readonly quiz: QuizzesTable; readonly forecasts: readonly AttemptsForecast[] },
  input: z.output<z.ZodObject<typeof pageFields>>,
): Promise<z.output<typeof PreviewedGrades>> {
  const students = await studentIdsOf(db, quiz.course_id);
  const changes = new Map<string, { before: number | null; after: number | null }>();
  let pending = 0;
  for (const { studentId, before, after } of forecasts) {
    if (!students.has(studentId)) continue;
    pending += before.filter((attempt, at) => {
      const { points_hundredths, points_max_hundredths, ungraded } = after[at] ?? attempt;
      const isSame =
        points_hundredths === attempt.points_hundredths &&
        points_max_hundredths === attempt.points_max_hundredths;
      return !isSame && ungraded > 0 && attempt.ungraded > 0;
    }).length;
    const change = { before: pointsOf(gradeOf(quiz, before)), after: pointsOf(gradeOf(quiz, after)) };
    if (change.before !== change.after) changes.set(studentId, change);
  }
  const page = await studentsByName(db, quiz.course_id, { ...input, among: new Set(changes.keys()) });
  const raised = [...changes.values()].filter(({ before, after }) => (after ?? -1) > (before ?? -1)).length;
  return {
    items: page.items.map(({ personId, name }) => ({
      studentId: personId,
      name,
      ...present(changes.get(personId), "only these were listed"),
    })),
    nextCursor: page.nextCursor,
    raised,
    lowered: changes.size - raised,
    pending,
  };
}
