import { z } from "zod";
import { present } from "#base/assert.ts";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { studentIdsOf, studentsByName } from "#slices/courses/api.ts";
import { keyVersionOf } from "../attempts/attempts.ts";
import { managesQuiz } from "../policy.ts";
import { operation, type QuizAnswersTable } from "../tables.ts";
import { loadSeenVersions, requireAsked } from "./answers.ts";
import { attemptAfter } from "./forecast.ts";
import { gradeOf, pointsOf } from "./grade.ts";
import { correctionsAfter, RegradeInput, regradedColumns } from "./regrade.ts";

const gradeField = z.number().nullable().meta({ description: "Null while answers wait for a grader." });
const Change = z
  .object({ studentId: z.string(), name: z.string(), before: gradeField, after: gradeField })
  .meta({ id: "QuizGradeChange" });

const RegradePreview = pageOf(Change).extend({
  itemVersion: z.int().meta({ description: "Send this when you regrade." }),
  raised: z.int().meta({ description: "How many grades go up, or are complete for the first time." }),
  lowered: z.int().meta({ description: "How many go down, or wait for a grader again." }),
  pending: z.int().meta({ description: "Attempts whose points change, but that still wait for a grader." }),
  gradedByHand: z.int().meta({ description: "Answers with a person's grade, which no key replaces." }),
  unfit: z
    .int()
    .meta({ description: "Answers that keep their score, because the new version asks something else." }),
  open: z.int().meta({ description: "Open attempts with this question. The regrade applies to them too." }),
  reworded: z
    .int()
    .meta({ description: "Answers that are regraded although the question's text has changed." }),
});
export type RegradePreview = z.output<typeof RegradePreview>;

/** Lists the current students whose grade would change, by name. */
export const previewRegrade = operation({
  name: "quizzes.previewRegrade",
  summary: "Shows whose grade would change if a question were regraded.",
  kind: "read",
  cost: "heavy",
  input: RegradeInput.extend(pageFields),
  output: RegradePreview,
  policy: managesQuiz,
  async handle({ input, found: { row: quiz }, db }) {
    const newer = await requireAsked(db, quiz, input.itemId);
    const corrections = correctionsAfter(quiz, input);
    const students = await studentIdsOf(db, quiz.course_id);
    const attempts = await db
      .selectFrom("quiz_attempts")
      .selectAll()
      .where("quiz_id", "=", quiz.id)
      .orderBy("id")
      .execute();
    const rows = await db.selectFrom("quiz_answers").selectAll().where("quiz_id", "=", quiz.id).execute();
    const all = rows.filter((row) => students.has(row.student_id));
    const openIds = new Set(attempts.filter((row) => row.submitted_at === null).map(({ id }) => id));
    const toItem = all.filter((row) => row.item_id === newer.itemId);
    const older = toItem.filter((row) => input.action === "current_key" && keyVersionOf(row) < newer.version);
    const seenBy = await loadSeenVersions(db, older);
    const changedColumns = new Map(older.map((row) => [row, regradedColumns(row, seenBy(row), newer)]));
    const fitting = older.filter((row) => changedColumns.get(row) !== null);
    const regrade = {
      quiz: { ...quiz, corrections },
      itemId: newer.itemId,
      columnsOf: (row: QuizAnswersTable) => changedColumns.get(row) ?? null,
    };
    const byAttempt = Map.groupBy(all, (row) => row.attempt_id);
    const changes = new Map<string, { before: number | null; after: number | null }>();
    let pending = 0;
    for (const [studentId, own] of Map.groupBy(attempts, (row) => row.student_id)) {
      const regraded = own.map((attempt) => {
        const after = attemptAfter(regrade, attempt, byAttempt.get(attempt.id) ?? []);
        const isSame =
          after.points_hundredths === attempt.points_hundredths &&
          after.points_max_hundredths === attempt.points_max_hundredths;
        if (!isSame && after.ungraded > 0 && attempt.ungraded > 0) pending++;
        return after;
      });
      const change = { before: pointsOf(gradeOf(quiz, own)), after: pointsOf(gradeOf(quiz, regraded)) };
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
      itemVersion: newer.version,
      raised,
      lowered: changes.size - raised,
      pending,
      gradedByHand: toItem.filter((row) => row.manual_hundredths !== null).length,
      unfit: older.length - fitting.length,
      open: toItem.filter((row) => openIds.has(row.attempt_id)).length,
      reworded: fitting.filter((row) => seenBy(row).text !== newer.content.text).length,
    };
  },
});
