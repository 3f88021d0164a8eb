/**
 * What is read in the school, and which fields are compared. A field is a path in the answer. `list{a,b}` takes two fields
 * of each item, in any order.
 */
import type { WorkKind } from "./kept-term.ts";

export interface Reading {
  /** The fields that are compared, with spaces between them. No update may change their values. */
  readonly facts: string;
  readonly operation: string;
  /** It is read once for each work of these kinds. Without any, once for the course. */
  readonly about?: readonly WorkKind[];
  readonly by: "instructor" | "students" | "both";
  /** The fields of its input. Work is named by the one that isn't `courseId`, `limit` or `attempt`. */
  readonly input: string;
  /** The path of a list, if each of its items is a row. An item also has the fields of what it is in. */
  readonly rows?: string;
  /** The fields that tell rows apart. */
  readonly key?: string;
  /** The field with the student of a row, if the instructor reads about them. */
  readonly student?: string;
}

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

/** Curves, late days, final grades, and the details of grading. */
const grades: readonly Reading[] = [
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
    ...each("assignment", "autograders.listTestScores", "assignmentId"),
    rows: "scores",
    student: "name",
    facts: "score grade",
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

const dates = "assignedDates{opensAt,dueAt,closesAt}";
const rules =
  "rules{opensAt,closesAt,hasOwnDates,timeLimitMinutes,timeFactor,extraMinutes,attemptsMax,extraAttempts}";
const plainTotal = "total.percent total.letter total.categories{categoryId,points,pointsMax,percent,share}";
const plainCell = { key: "columnId", facts: "points isOverride isReleased isExcused isUnassigned" };
const column = {
  rows: "columns",
  key: "columnId",
  facts: "title categoryId pointsMax dueAt posted counts hidesNames",
};
const byBoth = { by: "both", input: "courseId" } as const;

/** Dates, settings, grades, totals, files and histories, as every release has them. */
const basics: readonly Reading[] = [
  { ...book, facts: "scheme.method scheme.missing scheme.categories{title,weight,dropLowest}" },
  { ...book, ...column },
  { ...rows, rows: "items", student: "student.personId", facts: plainTotal },
  { ...rows, rows: "items.cells", student: "student.personId", ...plainCell },
  { ...own, facts: plainTotal },
  { ...own, rows: "cells", ...plainCell },
  {
    ...{ operation: "courses.getAssignTo", by: "instructor", input: "courseId activityId" },
    about: ["assignment", "quiz", "survey", "class"],
    facts: "everyoneElse assignees{kind,id,opensAt,dueAt,closesAt}",
  },
  {
    ...each("assignment", "assignments.getAssignment", "assignmentId"),
    facts: `title state pointsMax availableFrom dueAt untilAt ${dates} latePolicy latePercent attemptsMax groupSetId isAnonymous timeZone`,
  },
  {
    ...each("assignment", "assignments.getMySubmission", "assignmentId"),
    by: "students",
    facts:
      "terms.availableFrom terms.dueAt terms.untilAt terms.attemptsUsed terms.attemptsMax submission.grade{points,rawPoints,latePercent}",
  },
  { ...each("submission", "assignments.downloadSubmission", "submissionId attempt"), facts: "sha256 bytes" },
  {
    ...each("submission", "assignments.getGradeHistory", "submissionId"),
    facts: "items{changedAt,kind,attempt,pointsBefore,points,rawPoints,latePercent,reason}",
  },
  {
    ...each("quiz", "quizzes.getQuiz", "quizId"),
    facts: `title isPublished isGraded isReleased pointsMax ${dates} settings{opensAt,closesAt,timeLimitMinutes,attemptsMax,reviewGrade} timeZone`,
  },
  {
    ...each("quiz", "quizzes.listResults", "quizId"),
    ...{
      rows: "items",
      student: "studentId",
      facts: `points ${rules} attempts{startedAt,endsAt,submittedAt,points}`,
    },
  },
  {
    ...each("survey", "surveys.getSurvey", "surveyId"),
    ...{ by: "both", facts: `title isAnonymous points opensAt closesAt ${dates} hasAnswered` },
  },
  {
    ...{ operation: "games.listGames", ...byBoth, rows: "games", key: "gameId" },
    facts: "title settings.pace isGraded closesAt own{correct,isFinished}",
  },
  {
    ...each("review", "reviews.getReviewRound", "roundId"),
    facts: "title assignmentId enabled reviewsEach days points",
  },
  { ...each("review", "reviews.listMyReviews", "roundId"), by: "students", facts: "opensAt dueAt" },
  { ...each("class", "live-classes.listAttendance", "classId"), facts: "items{personId,status}" },
  {
    ...each("scorm", "scorm.getScormPackage", "packageId"),
    ...{ by: "both", facts: "title published isGraded pointsMax points" },
  },
  {
    ...{ operation: "lti.listToolLinks", ...byBoth, rows: "links", key: "linkId" },
    facts: "title isPublished grades{label,pointsMax,points}",
  },
  {
    ...{ operation: "materials.getCourseContents", ...byBoth, rows: "items", key: "materialId" },
    facts: "moduleId state release.after{id} locks{kind,assignmentId}",
  },
];

/** What students are told about each piece of work, and about their late days. */
const states: readonly Reading[] = [
  {
    ...{ operation: "activities.listActivities", by: "students", input: "courseId limit" },
    ...{ rows: "items", key: "activityId", facts: "dueAt mine.state mine.points" },
  },
  { ...own, facts: "lateDaysLeft total.ifNothingMore{percent}" },
];

/** The readings that a release can answer. If several have the same operation and input, it is called once. */
export const readingsOf = (release: string): readonly Reading[] =>
  release === "0.3.0" ? basics : [...basics, ...grades, ...(release === "0.4.0" ? [] : states)];
