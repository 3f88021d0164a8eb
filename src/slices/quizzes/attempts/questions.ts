/** Turns stored answers into what people see. Items only get here through `show`, which leaves out the key. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import {
  type ItemContent,
  type ItemScore,
  imagesFor,
  isGradedByHand,
  type Keys,
  show,
  variantOf,
} from "#slices/question-bank/api.ts";
import { gradeOfAttempt, pointsOf } from "../results/grade.ts";
import type { QuizAnswersTable, QuizAttemptsTable, QuizzesTable, QuizzesTables } from "../tables.ts";
import { answerFiles } from "./answer-files.ts";
import { answersOf, contentsOf } from "./attempts.ts";
import type { DrawnItem } from "./draw.ts";
import { keyScoresOf } from "./key-scores.ts";
import type { FoundAttempt } from "./policy.ts";
import type { AnsweredQuestion, AnswerResult, AttemptSummary, Question, Scoring } from "./schema.ts";
import { scoreAnswer } from "./scoring.ts";

/** The question for each drawn item, next to its row and its content with the key. */
export async function questionsOf<Row extends DrawnItem>(
  db: Kysely<QuizzesTables>,
  rows: readonly Row[],
  { quiz, scoring }: { readonly quiz: QuizzesTable; readonly scoring: Scoring },
): Promise<{ row: Row; content: ItemContent; question: Question }[]> {
  const contents = await contentsOf(db, rows);
  const parts = new Map(
    quiz.parts.map(({ partId, title, instructions }) => [partId, { title, instructions }]),
  );
  return rows.map((row, at) => {
    const content = present(contents[at], "each answer has its item");
    const question = {
      position: row.position,
      part: rows[at - 1]?.part_id === row.part_id ? null : (parts.get(row.part_id) ?? null),
      item: show(variantOf(content, row.seed), { shuffle: scoring.shuffleOptions }),
      isGradedByHand: isGradedByHand(content.type),
      pointsMax: row.points_max_hundredths / 100,
    };
    return { row, content, question };
  });
}

/** The questions of an attempt with the student's answers. `reveal` adds what the reader may know about each. */
export async function answeredQuestions<Revealed>(
  db: Kysely<QuizzesTables>,
  { row: attempt, parent: quiz }: FoundAttempt,
  reveal: (answer: QuizAnswersTable, content: ItemContent) => Revealed,
): Promise<(Omit<AnsweredQuestion, "result"> & Revealed)[]> {
  const files = await answerFiles.list(db, { attempt_id: attempt.id });
  const questions = await questionsOf(db, await answersOf(db, attempt.id), {
    quiz,
    scoring: attempt.scoring,
  });
  return questions.map(({ row, content, question }) => ({
    ...question,
    response: row.response,
    certainty: row.certainty,
    isFlagged: row.flagged,
    sequence: row.sequence,
    savedAt: row.saved_at,
    files: files
      .filter(({ answer_id }) => answer_id === row.id)
      .map((file) => ({ fileId: file.id, file: fileOf(file) })),
    ...reveal(row, content),
  }));
}

/**
 * What a student has learned by checking an answer, or null. It never depends on a response that is only saved, or
 * they could try answers for free.
 */
export function checkedResult(
  answer: QuizAnswersTable,
  content: ItemContent,
  {
    scoring,
    keys = null,
    showsSolution = false,
  }: { readonly scoring: Scoring; readonly keys?: Keys; readonly showsSolution?: boolean },
): AnswerResult | null {
  const { checked, tries } = keyScoresOf(answer);
  if (checked === null) return null;
  const variant = variantOf(content, answer.seed);
  const triesLeft =
    scoring.feedback === "interactive" && checked.fraction !== 1 ? scoring.triesMax - tries.length : 0;
  return {
    response: answer.tries.at(-1) ?? null,
    score: keys === null ? withoutFeedback(checked) : checked,
    points: pointsOf(scoreAnswer(answer, tries, scoring).points_hundredths),
    triesUsed: tries.length,
    triesLeft,
    hint: triesLeft > 0 ? (variant.hints[tries.length - 1] ?? "") : "",
    solution: showsSolution && triesLeft === 0 && keys !== null ? keys(variant) : null,
  };
}

/** Feedback often names the correct answer. */
export function withoutFeedback({ parts, ...score }: ItemScore): ItemScore {
  return { ...score, feedback: "", parts: parts.map((part) => ({ ...part, feedback: "" })) };
}

/** An attempt, as `loadKeys` needs it. */
export async function keysWanted(db: Kysely<QuizzesTables>, { row, parent, ...inCourse }: FoundAttempt) {
  const asked = await db
    .selectFrom("quiz_answers")
    .select("item_id")
    .where("attempt_id", "=", row.id)
    .execute();
  return {
    ...inCourse,
    id: parent.id,
    isGraded: parent.graded,
    // A graded quiz doesn't wait for upcoming work. Otherwise a final that draws from the whole bank would hide all results for the term.
    confirmed: { at: parent.graded ? Infinity : 0 },
    itemIds: asked.map(({ item_id }) => item_id),
  };
}

/** An attempt without its questions. */
export function summaryOf(
  quiz: QuizzesTable,
  attempt: QuizAttemptsTable,
  { showsGrade, hasTime }: { readonly showsGrade: boolean; readonly hasTime: boolean },
): AttemptSummary {
  return {
    attemptId: attempt.id,
    number: attempt.number,
    startedAt: attempt.started_at,
    submittedAt: attempt.submitted_at,
    // An attempt is only submitted a minute after its time is up.
    ranOutOfTime: attempt.submitted_by !== "student" && !hasTime,
    showsGrade,
    points: showsGrade ? pointsOf(gradeOfAttempt(quiz, attempt)) : null,
    pointsMax: quiz.points_max_hundredths / 100,
  };
}

/** The images in questions and their feedback. Students' own words are left out, because they could name any image. */
export function imagesOf(
  db: Kysely<QuizzesTables>,
  courseId: string,
  questions: readonly Pick<AnsweredQuestion, "item" | "result">[],
) {
  return imagesFor(
    db,
    courseId,
    questions.map(({ item, result }) => [item, { ...result, response: null }]),
  );
}
