/**
 * What is read in the school, and which fields are compared. A field is a path in the answer. `list{a,b}` takes two fields
 * of each item, in any order.
 */
import type { WorkKind } from "./kept-term.ts";

/**
 * - `facts`: dates, points, totals and settings. No update may change them.
 * - `states`: missing, to do, and what is counted from them.
 * - `lists`: what is due, in the calendar or in a module.
 */
export const parts = ["facts", "states", "lists"] as const;
export type Part = (typeof parts)[number];

export interface Reading extends Partial<Record<Part, string>> {
  readonly operation: string;
  /** It is read once for each work of these kinds. Without any, once for the course. */
  readonly about?: readonly WorkKind[];
  readonly by: "instructor" | "students" | "both";
  /** The fields of its input. Work is named by the one that isn't `courseId`, `limit`, `from` or `to`. */
  readonly input: string;
  /** The path of a list, if each of its items is a row. An item also has the fields of what it is in. */
  readonly rows?: string;
  /** The fields that tell rows apart. */
  readonly key?: string;
  /** The field with the student of a row, if the instructor reads about them. */
  readonly student?: string;
}

const dates = "assignedDates{opensAt,dueAt,closesAt}";
const rules =
  "rules{opensAt,closesAt,hasOwnDates,timeLimitMinutes,timeFactor,extraMinutes,attemptsMax,extraAttempts}";
const total = "total.percent total.letter total.categories{categoryId,points,pointsMax,percent,share}";
const cell = {
  key: "columnId",
  facts: "points isOverride isReleased isExcused isUnassigned",
  states: "isMissing fate",
};
const column = {
  rows: "columns",
  key: "columnId",
  facts: "title categoryId pointsMax dueAt posted counts hidesNames",
};

const assignment = { about: ["assignment"], input: "assignmentId" } as const;
const quiz = { about: ["quiz"], input: "quizId" } as const;
const survey = { about: ["survey"], input: "surveyId" } as const;
const round = { about: ["review"], input: "roundId" } as const;
const byInstructor = { by: "instructor", input: "courseId" } as const;
const byStudents = { by: "students", input: "courseId" } as const;
const byBoth = { by: "both", input: "courseId" } as const;

/** If several have the same operation and input, it is called once. */
export const readings: readonly Reading[] = [
  {
    ...{ operation: "grades.getGradebook", ...byInstructor },
    facts: "scheme.method scheme.missing scheme.categories{title,weight,dropLowest}",
  },
  { operation: "grades.getGradebook", ...byInstructor, ...column },
  {
    ...{ operation: "grades.listGradebookRows", by: "instructor", input: "courseId limit" },
    ...{ rows: "items", student: "student.personId", facts: total },
  },
  {
    ...{ operation: "grades.listGradebookRows", by: "instructor", input: "courseId limit" },
    ...{ rows: "items.cells", student: "student.personId", ...cell },
  },
  { operation: "grades.getStudentGrades", ...byStudents, facts: total },
  { operation: "grades.getStudentGrades", ...byStudents, ...column },
  { operation: "grades.getStudentGrades", ...byStudents, rows: "cells", ...cell },
  {
    ...{ operation: "courses.getAssignTo", by: "instructor", input: "courseId activityId" },
    about: ["assignment", "quiz", "survey", "class"],
    facts: "everyoneElse assignees{kind,id,opensAt,dueAt,closesAt}",
  },
  {
    ...{ operation: "assignments.getAssignment", by: "instructor", ...assignment },
    facts: `title state pointsMax availableFrom dueAt untilAt ${dates} latePolicy latePercent attemptsMax groupSetId isAnonymous timeZone`,
    states: "counts.expected counts.submitted counts.late counts.toGrade counts.missing",
  },
  {
    ...{ operation: "assignments.listExtensions", by: "instructor", ...assignment },
    facts: "items{studentId,groupId,dueAt,untilAt,extraAttempts,reason}",
  },
  {
    ...{ operation: "assignments.listSubmissions", by: "instructor", ...assignment },
    states: "items{studentName,state,isLate,points}",
  },
  {
    ...{ operation: "assignments.listAssignments", by: "students", input: "courseId limit" },
    ...{ rows: "items", key: "assignmentId" },
    facts:
      "pointsMax availableFrom dueAt untilAt mine.dueAt mine.untilAt mine.isOwnDate mine.receivedAt mine.isLate",
    states: "mine.state",
  },
  {
    ...{ operation: "assignments.getMySubmission", by: "students", ...assignment },
    facts:
      "terms.availableFrom terms.dueAt terms.untilAt terms.attemptsUsed terms.attemptsMax terms.latePercentNow submission.grade{points,rawPoints,latePercent}",
    states: "terms.window terms.maySubmit",
  },
  {
    ...{ operation: "quizzes.getQuiz", by: "instructor", ...quiz },
    facts: `title isPublished isGraded isReleased pointsMax ${dates} settings{opensAt,closesAt,timeLimitMinutes,attemptsMax,reviewGrade} timeZone`,
    states: "counts.students counts.submitted counts.inProgress counts.toGrade",
  },
  {
    ...{ operation: "quizzes.listResults", by: "instructor", ...quiz, rows: "items", student: "studentId" },
    facts: `points ${rules} attempts{startedAt,endsAt,submittedAt,points}`,
    states: "state",
  },
  {
    ...{ operation: "quizzes.listAccommodations", ...byInstructor, rows: "items", key: "studentId quizId" },
    facts: "timeFactor extraMinutes extraAttempts opensAt closesAt",
  },
  {
    ...{
      operation: "quizzes.listAccommodations",
      by: "instructor",
      about: ["quiz"],
      input: "courseId quizId",
    },
    facts: "items{studentId,quizId,timeFactor,extraMinutes,extraAttempts,opensAt,closesAt}",
  },
  {
    ...{ operation: "quizzes.listQuizzes", ...byStudents, rows: "items", key: "quizId" },
    ...{ facts: `pointsMax ${rules} mine.points`, states: "mine.state" },
  },
  {
    ...{ operation: "surveys.getSurvey", by: "both", ...survey },
    ...{ facts: `title isAnonymous points opensAt closesAt ${dates} hasAnswered`, states: "state" },
  },
  {
    ...{ operation: "games.listGames", ...byBoth, rows: "games", key: "gameId" },
    ...{ facts: "title settings.pace isGraded closesAt own{correct,isFinished}", states: "isOver" },
  },
  {
    ...{ operation: "reviews.getReviewRound", by: "instructor", ...round },
    facts: "title assignmentId enabled reviewsEach days points",
  },
  {
    ...{ operation: "reviews.listMyReviews", by: "students", ...round },
    ...{ facts: "opensAt dueAt", states: "mayReview toWrite{state}" },
  },
  { operation: "live-classes.getAttendanceGrading", ...byInstructor, facts: "title points" },
  {
    ...{ operation: "live-classes.listAttendance", by: "instructor", about: ["class"], input: "classId" },
    facts: "items{personId,status}",
  },
  {
    ...{ operation: "scorm.getScormPackage", by: "both", about: ["scorm"], input: "packageId" },
    ...{ facts: "title published isGraded pointsMax points", states: "parts{status}" },
  },
  {
    ...{ operation: "lti.listToolLinks", ...byBoth, rows: "links", key: "linkId" },
    facts: "title isPublished grades{label,pointsMax,points}",
  },
  {
    ...{ operation: "materials.getCourseContents", ...byBoth, rows: "items", key: "materialId" },
    facts: "moduleId state release.after{id} locks{kind,assignmentId}",
  },
  {
    ...{ operation: "materials.listPlacedAssignments", by: "both", input: "courseId limit" },
    ...{ rows: "items", key: "assignmentId", lists: "moduleId placed order" },
  },
  {
    ...{ operation: "materials.listActivities", ...byBoth, rows: "items", key: "id" },
    lists: "kind isDraft isInHiddenModule",
  },
  {
    ...{ operation: "calendar.getCalendar", by: "both", input: "courseId from to" },
    ...{ rows: "items", key: "subjectId kind startsAt", lists: "endsAt isDraft" },
  },
  {
    ...{ operation: "progress.getToday", ...byStudents, rows: "due", key: "assignmentId" },
    lists: "kind bucket state isDone dueAt untilAt isOwnDate timeZone",
  },
  {
    ...{ operation: "progress.getToday", ...byInstructor, rows: "grading", key: "assignmentId" },
    lists: "toGrade toRelease",
  },
  {
    ...{ operation: "progress.getCourseProgress", ...byStudents, rows: "modules.items", key: "id" },
    lists: "moduleId state isDone isCounted dueAt",
  },
  {
    ...{
      operation: "progress.listStudentProgress",
      ...byInstructor,
      rows: "items",
      student: "student.personId",
    },
    ...{ facts: "totalPercent", states: "count.submitted count.assignments late missing" },
  },
];
