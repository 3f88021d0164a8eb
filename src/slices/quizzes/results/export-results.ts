import { z } from "zod";
import { csvText } from "#kernel/csv/csv-text.ts";
import { TextFile } from "#kernel/files/text-file.ts";
import { sectionFilterField, studentsByName, visibleStudents } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { variantOf } from "#slices/question-bank/api.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { quizIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { askedItems, loadContents } from "./answers.ts";
import { gradeOfAttempt, pointsOf } from "./grade.ts";
import { responseText } from "./response-text.ts";
import { loadStudentResults } from "./student-results.ts";

const studentsAtOnce = 100;
const titles = [
  "Student ID",
  "Name",
  "Email",
  "Grade",
  "Out of",
  "Attempt",
  "Started",
  "Submitted",
  "Points",
];

/** A line for each attempt, and one for each student who has none. A drawn question is named next to its answer. */
export const exportResults = operation({
  name: "quizzes.exportResults",
  summary: "Exports the results of a quiz as CSV, with the answer and points for each question.",
  kind: "read",
  cost: "heavy",
  returns: "text",
  input: z.strictObject({ quizId: quizIdField, sectionId: sectionFilterField }),
  output: TextFile,
  policy: isStaffOfQuiz,
  async handle({ input, found: { row: quiz, courseId, access }, db, slices, now }) {
    const titleOf = new Map((await askedItems(db, quiz)).map(({ itemId, title }) => [itemId, title]));
    // A column for each item of a pool would make thousands, nearly all empty.
    const places = quiz.parts
      .flatMap(({ slots }) => slots)
      .flatMap((slot) => Array.from({ length: slot.draw?.count ?? 1 }, (_, index) => ({ ...slot, index })));
    const itemTitles = places.flatMap(({ itemId }, at) => {
      const own = itemId === null ? ["Question", "Answer"] : [titleOf.get(itemId) ?? "Answer"];
      return [...own, "Points"].map((title) => `${at + 1}. ${title}`);
    });
    const chunks = [csvText([[...titles, ...itemTitles]], { bom: true })];
    const among = await visibleStudents(db, { courseId, access }, input.sectionId);
    let cursor: string | undefined;
    do {
      const page = await studentsByName(db, quiz.course_id, { among, cursor, limit: studentsAtOnce });
      const studentIds = page.items.map(({ personId }) => personId);
      if (studentIds.length === 0) break;
      const people = await peopleByIds(db, studentIds);
      const resultOf = await loadStudentResults({ database: db, slices, now }, [quiz], studentIds, "staff");
      const submitted = db
        .selectFrom("quiz_attempts")
        .select("id")
        .where("quiz_id", "=", quiz.id)
        .where("student_id", "in", studentIds)
        .where("submitted_at", "is not", null);
      const rows = await db
        .selectFrom("quiz_answers")
        .selectAll()
        .where("attempt_id", "in", submitted)
        .orderBy("attempt_id")
        .orderBy("position")
        .execute();
      const contentOf = await loadContents(db, rows);
      const bySlot = Map.groupBy(rows, (row) => `${row.attempt_id} ${row.slot_id}`);
      const cellsOf = (attemptId: string) =>
        places.flatMap(({ slotId, index, draw }) => {
          const row = bySlot.get(`${attemptId} ${slotId}`)?.[index];
          const cells =
            row === undefined
              ? [null, null, null]
              : [
                  titleOf.get(row.item_id) ?? null,
                  responseText(variantOf(contentOf(row), row.seed), row.response),
                  pointsOf(row.points_hundredths),
                ];
          return draw === null ? cells.slice(1) : cells;
        });
      const lines = page.items.flatMap(({ personId }) => {
        const { attempts, points } = resultOf(quiz, personId);
        const student = [
          people.get(personId)?.studentNumber ?? "",
          people.get(personId)?.sortName ?? "",
          people.get(personId)?.email ?? "",
          points,
          pointsOf(quiz.points_max_hundredths),
        ];
        if (attempts.length === 0) return [[...titles, ...itemTitles].map((_, at) => student[at] ?? null)];
        return attempts.map((attempt, at) => [
          ...student,
          at + 1,
          timeText(attempt.started_at),
          timeText(attempt.submitted_at),
          pointsOf(gradeOfAttempt(quiz, attempt)),
          ...cellsOf(attempt.id),
        ]);
      });
      chunks.push(csvText(lines));
      cursor = page.nextCursor ?? undefined;
    } while (cursor !== undefined);
    return {
      fileName: `${quiz.title.replaceAll(/[^\p{L}\p{N} ._-]/gu, "-")} results.csv`,
      mediaType: "text/csv; charset=utf-8",
      text: chunks.join(""),
    };
  },
});

function timeText(at: number | null): string | null {
  return at === null ? null : new Date(at).toISOString();
}
