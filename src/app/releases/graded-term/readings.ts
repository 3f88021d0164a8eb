/** What is read in the school of 0.4: every grade, total and history. No update may change any of it. */
import { join } from "node:path";
import type { WorkKind } from "../term/kept-term.ts";
import type { Reading } from "../term/readings.ts";

export const gradedTermZip = join(import.meta.dirname, "testdata", "0.4.0.zip");
/** What 0.4 answered. */
export const gradesFile = join(import.meta.dirname, "testdata", "grades.txt");

const total =
  "total.percent total.letter total.calculated{percent,letter} total.categories{categoryId,points,pointsMax,percent,share}";
const cell = {
  key: "columnId",
  facts: "points curvedPoints lateDays isOverride isReleased isExcused isMissing fate",
};
const grade = "points,rawPoints,latePercent,attempt,feedback";
const rows = { operation: "grades.listGradebookRows", by: "instructor", input: "courseId limit" } as const;
const own = { operation: "grades.getStudentGrades", by: "students", input: "courseId" } as const;
const book = { operation: "grades.getGradebook", by: "instructor", input: "courseId" } as const;
/** A reading of everything of one kind. */
const each = (kind: WorkKind, operation: string, input: string) =>
  ({ operation, by: "instructor", about: [kind], input }) as const;
const request = "regradeRequests{state,reason,answer}";

export const gradeReadings: readonly Reading[] = [
  {
    ...book,
    facts:
      "scheme.method scheme.missing scheme.lateDays scheme.lateDaysEach scheme.letters{letter,from} scheme.categories{title,weight,dropLowest}",
  },
  {
    ...book,
    rows: "columns",
    key: "columnId",
    facts: "pointsMax posted counts curve{method,amount,isCapped}",
  },
  { ...rows, rows: "items", student: "student.personId", facts: `${total} finalized{percent,letter}` },
  { ...rows, rows: "items.cells", student: "student.personId", ...cell },
  { ...own, facts: total },
  { ...own, rows: "cells", ...cell },
  {
    ...each("final_grade", "grades.getFinalCalculation", "courseId studentId recordId"),
    facts: `${total} overrideReason cells{columnId,points,curvedPoints,fate}`,
  },
  {
    ...each("cell", "grades.listGradeChanges", "courseId columnId studentId"),
    facts: "items{changedAt,pointsBefore,pointsAfter,excusedAfter,reason}",
  },
  {
    operation: "assignments.getGrades",
    by: "both",
    input: "courseId limit",
    rows: "items",
    key: "assignmentId studentName",
    facts: `grade{${grade}} grade.levels{level,points} grade.deductions{title,points}`,
  },
  {
    ...each("submission", "assignments.getSubmission", "submissionId"),
    facts: `provisionalGrades{place,points} ${request}`,
  },
  {
    ...each("submission", "assignments.getGradeHistory", "submissionId"),
    facts: "items{changedAt,kind,attempt,pointsBefore,points,rawPoints,latePercent,reason}",
  },
  {
    ...each("assignment", "autograders.listTestScores", "assignmentId"),
    rows: "scores",
    student: "name",
    facts: "score grade",
  },
  {
    ...each("quiz", "quizzes.listResults", "quizId"),
    rows: "items",
    student: "studentId",
    facts: "points attempts{startedAt,points}",
  },
  {
    ...each("quiz_answer", "quizzes.getAnswerToGrade", "quizId itemId answerId"),
    facts: `points pointsMax grades{gradedAt,points,comment,graderName} ${request}`,
  },
  {
    ...each("paper", "paper-exams.getMyPaper", "examId"),
    by: "students",
    facts: "paper.points paper.pointsMax",
  },
  {
    ...each("paper_answer", "paper-exams.getPaperAnswer", "answerId"),
    facts: `points pointsMax comment deductions{title,points} history{changedAt,points,graderName} ${request}`,
  },
];
