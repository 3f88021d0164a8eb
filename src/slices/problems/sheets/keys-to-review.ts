/** The final answers that instructors should check. Confirming a sheet makes its problems again, which takes them off the list too. */
import { tablesOf } from "#engines/store/port.ts";
import { keysOutsideBank } from "#slices/question-bank/api.ts";
import type { ProblemsTables } from "../tables.ts";

export const problemKeysToReview = keysOutsideBank({
  async list(database, courseId) {
    const rows = await tablesOf<ProblemsTables>(database)
      .selectFrom("problems")
      .innerJoin("problem_sheets", "problem_sheets.id", "problems.sheet_id")
      .select(["problems.id", "sheet_id", "title", "label", "parts"])
      .where("problems.course_id", "=", courseId)
      .where("needs_key_review", "=", true)
      .where("removed_at", "is", null)
      .orderBy("sheet_id")
      .orderBy("position")
      .execute();
    return rows.map(({ id, sheet_id, title, label, parts }) => ({
      id,
      path: `/courses/${courseId}/problems/${sheet_id}`,
      title: `${title}, ${label}`,
      keys: parts.flatMap(({ answer }) => answer || []),
    }));
  },
  async confirm(database, courseId, ids) {
    await tablesOf<ProblemsTables>(database)
      .updateTable("problems")
      .set({ needs_key_review: false })
      .where("course_id", "=", courseId)
      .where("id", "in", ids)
      .execute();
  },
});
