/** Answers that are word for word the same, so that one grade serves them all. It needs no model. */

import { type Kysely, sql } from "kysely";
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import {
  changedBy,
  idField,
  isAmong,
  sectionFilterField,
  versionField,
  visibleStudents,
} from "#slices/courses/api.ts";
import { givenIn, inputOf, scoreOfAnswer } from "#slices/grading/api.ts";
import { placeOf } from "../attempts/attempts.ts";
import { hasTriesToGrade } from "../attempts/key-scores.ts";
import { gradesAnswer } from "../policy.ts";
import { operation, type QuizAnswersTable, type QuizzesTables } from "../tables.ts";
import { loadSeenVersions, submittedAnswers } from "./answers.ts";
import { accessToQuestion } from "./question-graders.ts";
import { answerGradeRefusals, writeAnswerGrade } from "./write-answer-grade.ts";

/** Longer answers are rarely equal, and a class of them is too much to read for each grade. */
const storedLengthMax = 1_000;
/** How many answers one call grades. Grading each changes about ten rows. */
const answersPerCall = 20;

/** Null unless it's only text. Capitals count, because "Co" isn't "CO". */
function wordsOf({ response }: Pick<QuizAnswersTable, "response">): string | null {
  if (response === null || response.fileIds.length + response.optionIds.length + response.parts.length > 0)
    return null;
  const words = response.text.normalize("NFC").trim();
  // 1.250 is another number in German.
  return /\d[.,]\d/.test(words) ? `${words} ${response.language ?? ""}` : words || null;
}

/** The ids of equal answers to the same question that no one has graded, other than the grader's own. */
export async function equalAnswerIds(
  db: Kysely<QuizzesTables>,
  answer: QuizAnswersTable,
  { among, graderId }: { readonly among: ReadonlySet<string> | undefined; readonly graderId: string },
): Promise<string[]> {
  const words = wordsOf(answer);
  if (hasTriesToGrade(answer)) return [];
  if (words === null || words.length > storedLengthMax) return [];
  // With other values, the same words can be right for one student and wrong for the next.
  if ((await loadSeenVersions(db, [answer]))(answer).parameters.length > 0) return [];
  const rows = await submittedAnswers(db, answer.quiz_id)
    .select(["id", "response", "key_scores"])
    .where("item_id", "=", answer.item_id)
    .where("item_version", "=", answer.item_version)
    .where("points_max_hundredths", "=", answer.points_max_hundredths)
    .where("grade_version", "=", 0)
    .where("id", "!=", answer.id)
    .where("student_id", "!=", graderId)
    .where(isAmong("student_id", among))
    .where(sql<number>`length("response")`, "<=", storedLengthMax)
    .orderBy("id")
    .execute();
  return rows.filter((row) => wordsOf(row) === words && !hasTriesToGrade(row)).map(({ id }) => id);
}

/** Call it again until nothing is `left`. */
export const gradeEqualAnswers = operation({
  name: "quizzes.gradeEqualAnswers",
  summary: "Gives the grade of one answer to equal answers that no one has graded.",
  kind: "command",
  assistantsMay: "give grades",
  leavesWorkAlone: true,
  input: z.strictObject({
    answerId: idField("the graded answer"),
    version: versionField("its grade"),
    sectionId: sectionFilterField,
  }),
  output: z.object({ graded: z.int(), left: z.int() }),
  policy: gradesAnswer,
  refusals: answerGradeRefusals,
  async handle(context) {
    const { input, found, actor, tx } = context;
    const grade = givenIn(await scoreOfAnswer(tx, placeOf(found.row)));
    if (grade === null || found.row.grade_version !== input.version)
      throw new Refusal("stale_version", "This answer has no grade, or it has changed. Look at it again.");
    const by = changedBy(actor);
    const inCourse = await accessToQuestion(tx, found, found.row);
    const among = await visibleStudents(
      tx,
      inCourse,
      inCourse.access === found.access ? input.sectionId : undefined,
    );
    const ids = await equalAnswerIds(tx, found.row, { among, graderId: by });
    const some = ids.slice(0, answersPerCall);
    for (const id of some) {
      const answer = await tx
        .selectFrom("quiz_answers")
        .selectAll()
        .where("id", "=", id)
        .executeTakeFirstOrThrow();
      await writeAnswerGrade(context, { ...inputOf(grade), version: 0, quiz: found.parent, answer, by });
    }
    return { graded: some.length, left: ids.length - some.length };
  },
});
