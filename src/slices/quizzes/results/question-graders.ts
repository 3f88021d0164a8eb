/** An instructor can have a limited assistant grade one question for the whole class. */

import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { personField } from "#kernel/access/person-field.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { Question } from "#kernel/declare/policy.ts";
import type { FoundRow, InCourse } from "#slices/courses/api.ts";
import { courseStaff, isLimited } from "#slices/courses/api.ts";
import type { RegradeRequestRow } from "#slices/grading/api.ts";
import { itemIdField } from "#slices/question-bank/api.ts";
import { answersOf } from "../attempts/attempts.ts";
import { managesQuiz } from "../policy.ts";
import { quizIdField } from "../schema.ts";
import { operation, type QuizzesTables } from "../tables.ts";
import { requireAsked } from "./answers.ts";

const gradersMax = 50;

/** The graders of each question of a quiz that has any, by the item's id. */
export async function gradersByItem(database: Database, quizId: string): Promise<Map<string, string[]>> {
  const rows = await tablesOf<QuizzesTables>(database)
    .selectFrom("quiz_graders")
    .selectAll()
    .where("quiz_id", "=", quizId)
    .orderBy("grader_id")
    .execute();
  return new Map(
    [...Map.groupBy(rows, (row) => row.item_id)].map(([itemId, all]) => [
      itemId,
      all.map((row) => row.grader_id),
    ]),
  );
}

/** The grader's access as far as one question goes, for `visibleStudents`. */
export async function accessToQuestion(
  database: Database,
  { courseId, access }: InCourse,
  { quiz_id, item_id }: { readonly quiz_id: string; readonly item_id: string },
): Promise<InCourse> {
  const isAssigned =
    isLimited(access) && (await gradersByItem(database, quiz_id)).get(item_id)?.includes(access.limitedId);
  return { courseId, access: isAssigned ? { kind: "member", role: "teaching_assistant" } : access };
}

/** For `withinSections`: whether a row about one answer belongs to a question that the assistant was given. */
export async function isOfAssignedQuestion(
  found: FoundRow<{ readonly id: string; readonly attempt_id: string; readonly answer_id?: string }>,
  { database }: Question<unknown>,
): Promise<boolean> {
  const { id, attempt_id, answer_id = id } = found.row;
  const answer = (await answersOf(tablesOf<QuizzesTables>(database), attempt_id)).find(
    (each) => each.id === answer_id,
  );
  return answer !== undefined && !isLimited((await accessToQuestion(database, found, answer)).access);
}

/** The same for a regrade request. */
export async function isRequestOfAssignedQuestion(
  found: FoundRow<RegradeRequestRow>,
  { database }: Question<unknown>,
): Promise<boolean> {
  const { activity_id: quiz_id, part_id: item_id } = found.row;
  return !isLimited((await accessToQuestion(database, found, { quiz_id, item_id })).access);
}

export const setQuestionGraders = operation({
  name: "quizzes.setQuestionGraders",
  summary:
    "Chooses who grades one question of a quiz for the whole class, even if they're limited to their sections.",
  kind: "command",
  input: z.strictObject({
    quizId: quizIdField,
    itemId: itemIdField,
    graderIds: z.array(personField("someone who teaches the course")).max(gradersMax),
  }),
  output: z.object({}),
  policy: managesQuiz,
  async handle({ input: { itemId, graderIds }, found: { row: quiz, courseId }, tx }) {
    await requireAsked(tx, quiz, itemId);
    const ids = new Set(graderIds);
    if (!ids.isSubsetOf(new Set(await courseStaff(tx, courseId))))
      throw invalidField("graderIds", "Only people who teach the course can grade.");
    await tx
      .deleteFrom("quiz_graders")
      .where("quiz_id", "=", quiz.id)
      .where("item_id", "=", itemId)
      .execute();
    const rows = [...ids].map((grader_id) => ({
      course_id: courseId,
      quiz_id: quiz.id,
      item_id: itemId,
      grader_id,
    }));
    if (rows.length > 0) await tx.insertInto("quiz_graders").values(rows).execute();
    return {};
  },
});
