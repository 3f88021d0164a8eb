/** Paper exams and handwritten homework as kinds of work, with deductions, notifications and evidence for skills. */

import { present } from "#base/assert.ts";
import { learningEvidence } from "#contributions/evidence.ts";
import { taskFiles } from "#contributions/grades.ts";
import { notification } from "#contributions/notifications.ts";
import type { Subject } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { gather } from "#kernel/contributions/point.ts";
import { on } from "#kernel/declare/event.ts";
import { activitiesIn, activityKind } from "#slices/activities/api.ts";
import { launchableWork } from "#slices/grading/api.ts";
import {
  examQuestionsChanged,
  homeworkUnreadable,
  paperChanged,
  paperNamesShown,
  paperRegradeAnswered,
  papersReturned,
} from "./events.ts";
import { hasScans, questionsOf } from "./exam/exams.ts";
import { announcesChanges, indexedExams } from "./exam/indexed.ts";
import { fileNamed } from "./files.ts";
import { deductionsFor } from "./grading/deductions.ts";
import { gradableQuestion } from "./grading/gradable.ts";
import { openRegradeRequests } from "./grading/regrade-requests.ts";
import {
  countUnmatchedPapers,
  hasReturnedPapers,
  homeworkTiming,
  isReturned,
  paperFacts,
  papersOf,
} from "./papers/papers.ts";
import { examSubject, homeworkSubject } from "./policy.ts";
import type { PaperExamsTables } from "./tables.ts";

const tables = (database: Database) => tablesOf<PaperExamsTables>(database);

/** Each question is one answer, and is matched to a skill like the criterion of a rubric. */
const evidenceFor = (about: Subject) =>
  learningEvidence({
    kind: about.kind,
    about,
    async ofStudents(database, { courseIds, studentIds }) {
      const exams = new Map(
        // Leave out work that hides names, because staff see skills by student name.
        (await activitiesIn(database, courseIds, about.kind))
          .filter((row) => !row.hides_names)
          .map((row) => [row.id, row]),
      );
      if (exams.size === 0) return [];
      const db = tables(database);
      const rows = await db
        .selectFrom("papers")
        .selectAll()
        .where("student_id", "in", studentIds)
        .where("exam_id", "in", [...exams.keys()])
        .$narrowType<{ student_id: string }>()
        .execute();
      const papers = new Map(
        rows
          .filter((paper) => isReturned(exams.get(paper.exam_id) ?? { posted: false }, paper))
          .map((paper) => [paper.id, paper]),
      );
      const answers = await db
        .selectFrom("paper_answers")
        .select(["paper_id", "question_id", "hundredths", "hundredths_max"])
        .where("paper_id", "in", ["", ...papers.keys()])
        .execute();
      return answers.flatMap(({ paper_id, question_id: taskId, hundredths, hundredths_max }) => {
        const {
          course_id: courseId,
          exam_id: subjectId,
          student_id,
          submitted_at,
          returned_at,
        } = present(papers.get(paper_id), "it was asked for");
        if (hundredths === null || hundredths_max === 0) return [];
        const shownFrom = returned_at ?? Infinity;
        return {
          courseId,
          studentId: student_id,
          id: taskId,
          taskId,
          at: submitted_at ?? shownFrom,
          credit: hundredths / hundredths_max,
          shownFrom,
          subjectId,
        };
      });
    },
    changes: [
      on([papersReturned, paperNamesShown, examQuestionsChanged], ({ courseId }) => ({ courseId })),
      on([paperChanged], ({ courseId, studentId }) => ({ courseId, studentIds: [studentId] })),
    ],
    criteria: {
      changedBy: [papersReturned, examQuestionsChanged],
      inCourse: async (database, courseId) =>
        gather(await activitiesIn(database, [courseId], about.kind), async (exam) => {
          const db = tables(database);
          // The questions of a draft are secret. Publishing an exam only announces its date.
          if (!exam.published || (about === examSubject && !(await hasReturnedPapers(db, exam)))) return [];
          return (await questionsOf(db, exam)).map(({ id, label, text }) => ({
            id,
            activityId: exam.id,
            title: `${exam.title}, ${label}`,
            description: text,
          }));
        }),
    },
  });

/** These notifications are private. In a view as the student, they would tell a grader whose paper was just handled. */
const forStudentOnly = { isPrivate: true, showsWhileLocked: true } as const;

/**
 * The notifications for one kind: exams or homework. Each event reaches both kinds, and only the kind that matches its subject
 * sends anything.
 */
const notificationsFor = (about: Subject) => [
  notification({
    kind: `${about.kind}_returned`,
    about,
    when: on([papersReturned], ({ courseId, examId: id, returnedAt }) => ({
      courseId,
      id,
      oncePer: returnedAt,
      to: {
        people: async (database) =>
          (await papersOf(tables(database), { id })).flatMap((paper) =>
            paper.returned_at === returnedAt ? (paper.student_id ?? []) : [],
          ),
      },
    })),
    ...forStudentOnly,
    mail: "at_once",
    line: (title) => `Your graded paper is available: ${title}`,
    because: "you submitted this work",
  }),
  notification({
    kind: `${about.kind}_regraded`,
    about,
    when: on([paperRegradeAnswered], ({ courseId, examId: id, studentId }, position) => ({
      courseId,
      id,
      to: { personId: studentId },
      oncePer: position,
    })),
    ...forStudentOnly,
    mail: "at_once",
    line: (title) => `Your regrade request was answered: ${title}`,
    because: "you requested a regrade",
  }),
];

export const paperExamsContributions = [
  activityKind({
    about: examSubject,
    isReleasedByHand: true,
    ...announcesChanges,
    dates: ["dueAt"],
    isExam: true,
    isInPerson: true,
    hasUnmatchedWork: (database, exam) => hasScans(tables(database), exam),
    countUnmatched: (database, examIds) => countUnmatchedPapers(tables(database), examIds),
    facts: paperFacts,
    openRegradeRequests,
    gradableTask: gradableQuestion,
  }),
  activityKind({
    about: homeworkSubject,
    isReleasedByHand: true,
    ...homeworkTiming,
    ...announcesChanges,
    facts: paperFacts,
    openRegradeRequests,
    gradableTask: gradableQuestion,
    loadText: async (database, exam) =>
      (await questionsOf(tables(database), exam)).map(({ text }) => text).join("\n"),
  }),
  notification({
    kind: "handwritten_homework_unreadable",
    about: homeworkSubject,
    when: on([homeworkUnreadable], ({ courseId, examId: id, studentId }, position) => ({
      courseId,
      id,
      to: { personId: studentId },
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => `A file that you submitted couldn't be read: ${title}`,
    because: "you submitted this work",
  }),
  ...indexedExams,
  taskFiles(async (database, { courseId, id }) => {
    const blank = await fileNamed(tables(database), { id, course_id: courseId }, "blank");
    return blank === undefined ? [] : [fileOf(blank)];
  }),
  ...[examSubject, homeworkSubject].flatMap((about) => [
    deductionsFor(about),
    evidenceFor(about),
    launchableWork(about, [paperChanged, paperNamesShown]),
    ...notificationsFor(about),
  ]),
];
