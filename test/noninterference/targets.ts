/** What to ask the schools. It comes from the registry and the tables, so new reads and rooms are included automatically. */
import { idsFor, idsIn, type TableRows } from "#app/testing/known-ids.ts";
import { commonWord } from "#app/testing/marked-course.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { simpleInputsOf, type Values } from "../all-slices/every-read.ts";
import { excused, uncalledReads } from "./excuses.ts";
import type { School } from "./school.ts";
import { secretWord } from "./secret.ts";

export interface Targets {
  readonly reads: readonly { readonly operation: string; readonly input: JsonObject }[];
  readonly topics: readonly string[];
  readonly rooms: readonly { readonly room: string; readonly id: string }[];
}

/** `rows` are those of both schools, so each is also asked for what only the other one has. */
export function targetsOf(
  { test, people, courseId }: School,
  rows: TableRows,
  feedTokens: readonly string[],
): Targets {
  const { operations, slices } = test.kernel.registry;
  const known = idsIn(rows);
  const cells = (column: string, ...tables: string[]) => [
    ...new Set(
      rows
        .flatMap(([table, all]) => (tables.includes(table) ? all.map((row) => row[column]) : []))
        .filter((value) => typeof value === "string"),
    ),
  ];
  const now = test.clock.now();
  const students = [people.student.id, people.classmate.id];
  const work = cells("id", "assignments", "quizzes", "games");
  const values: Values = {
    courseId: [undefined, ...cells("id", "courses")],
    studentId: students,
    personId: students,
    asPersonId: [people.student.id],
    fromId: [people.student.id],
    intoId: [people.classmate.id],
    sourceId: cells("id", "materials", "assignments", "course_answers"),
    page: [1],
    // The last is a typo, which search would correct if it knew the word.
    text: [commonWord, secretWord, secretWord.replace("h", "")],
    from: [now - 50 * dayMs],
    to: [now + 49 * dayMs],
    period: ["year"],
    revision: [1, 2],
    version: [1],
    position: [0],
    part: [0],
    problemId: cells("id", "problems"),
    partId: [1],
    wait: [],
    "access.explainAccess.personId": [people.student.id],
    "courses.getAssignTo.activityId": cells("id", "assigned_activities"),
    "calendar.readFeed.token": feedTokens,
    "practice.listMistakes.subjectId": work,
    "chat.getChatFile.attachmentId": cells("id", "chat_files"),
    "assignments.downloadDraftFile.fileId": cells("id", "submission_draft_files"),
    "ai-grading.getAnswer.answerId": cells("id", "submissions"),
    "ai-grading.getCodePair.otherId": cells("id", "submissions").slice(0, 1),
    "ai-grading.getGradeOrigin.answerId": cells("id", "submissions", "quiz_answers"),
    examId: cells("id", "paper_exams"),
    "paper-exams.getPaperAnswer.answerId": cells("id", "paper_answers"),
    "paper-exams.findPaperPractice.questionId": cells("id", "paper_questions"),
    "paper-exams.listPaperAnswers.questionId": cells("id", "paper_questions"),
    "quizzes.getAnswerToGrade.answerId": cells("id", "quiz_answers"),
    "quizzes.getAnswerToGrade.itemId": cells("item_id", "quiz_answers"),
    "quizzes.previewRegrade.itemId": cells("item_id", "quiz_answers"),
    "assignments.previewDeduction.points": [0],
    "consent.previewRetention.days": [365],
    "consent.previewRetention.kind": ["chat_messages"],
    "question-bank.tryItem.content": [{ type: "essay", text: "Why?" }],
    "access.explainOperation.operation": ["tutor.getConversation", "chat.getRoom"],
    "access.explainOperation.input": [
      ...cells("id", "tutor_conversations").map((conversationId) => JSON.stringify({ conversationId })),
      ...cells("id", "chat_rooms").map((roomId) => JSON.stringify({ roomId })),
    ],
    "search.readPassages.courseId": [courseId],
  };
  return {
    reads: operations
      .filter(
        ({ kind, name }) =>
          kind !== "command" && name !== "tutor.askLlm" && !excused(uncalledReads).includes(name),
      )
      .flatMap((operation) =>
        simpleInputsOf(operation, known, values)
          // A plain `id` is that of a thing of the input's `kind`.
          .flatMap((input): JsonObject[] =>
            "id" in input ? idsFor(String(input.kind), known).map((id) => ({ ...input, id })) : [input],
          )
          .filter((input) => operation.input.safeParse(input).success)
          .map((input) => ({ operation: operation.name, input })),
      ),
    topics: slices
      .flatMap(({ topics = [] }) => topics)
      .flatMap(({ name, key }) => idsFor(key, known).map((id) => `${name}/${id}`)),
    rooms: slices.flatMap(({ rooms = [], tables }) =>
      rooms.flatMap(({ name: room }) => cells("id", ...Object.keys(tables)).map((id) => ({ room, id }))),
    ),
  };
}
