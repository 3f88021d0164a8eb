/** Paper exams and handwritten homework as kinds of work, with deductions, notifications and evidence for skills. */

import { present } from "#base/assert.ts";
import { learningEvidence } from "#contributions/evidence.ts";
import { notification } from "#contributions/notifications.ts";
import type { Subject } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { on } from "#kernel/declare/event.ts";
import type { OpenRegradeRequests } from "#slices/activities/api.ts";
import { activitiesIn, activityKind } from "#slices/activities/api.ts";
import type { GradedPart } from "#slices/grading/api.ts";
import {
  afterChange,
  gradedPapers,
  launchableWork,
  scoreOfAnswer,
  scoresOfQuestion,
} from "#slices/grading/api.ts";
import { examQuestionsChanged, paperChanged, paperRegradeAnswered, papersReturned } from "./events.ts";
import { questionsOf } from "./exam/exams.ts";
import { placeOf, writeAnswer } from "./grading/scores.ts";
import { homeworkTiming, isReturned, paperFacts, papersOf } from "./papers/papers.ts";
import { settlePaper } from "./papers/settle.ts";
import { examSubject, homeworkSubject } from "./policy.ts";
import type { PaperExamsTables } from "./tables.ts";

const tables = (database: Database) => tablesOf<PaperExamsTables>(database);

const openRegradeRequests: OpenRegradeRequests = async (database, examIds) => {
  const rows = await tables(database)
    .selectFrom("paper_regrade_requests")
    .selectAll()
    .where("exam_id", "in", examIds)
    .where("state", "=", "open")
    .orderBy("id")
    .execute();
  return rows.map((row) => ({
    activityId: row.exam_id,
    studentId: row.student_id,
    openedAt: row.opened_at,
    path: `${examSubject.path({ courseId: row.course_id, id: row.exam_id })}/answers/${row.answer_id}`,
  }));
};

/** The answers that people have graded, each as its score with the answer's id. */
async function gradedAnswers(database: Database, { activity, partId }: GradedPart) {
  const scores = await scoresOfQuestion(database, activity.id, partId);
  const rows = await tables(database)
    .selectFrom("paper_answers as answer")
    .innerJoin("papers", "papers.id", "answer.paper_id")
    .select(["answer.id", "paper_id", "number", "returned_at"])
    .where("question_id", "=", partId)
    .orderBy("answer.id")
    .execute();
  return rows.flatMap((row) => {
    const score = scores.get(row.paper_id);
    return score === undefined ? [] : { ...score, ...row };
  });
}

const deductionsFor = ({ kind }: Subject) =>
  gradedPapers({
    kind,
    hundredthsMax: async (database, { activity, partId }) =>
      (await questionsOf(tables(database), activity)).find(({ id }) => id === partId)?.hundredths_max ?? null,
    graded: async ({ database }, part) =>
      (await gradedAnswers(database, part)).map(({ id, hundredths, deductions, ...row }) => ({
        ...{ id, hundredths, deductions },
        label: `#${row.number}`,
        hundredthsMax: row.hundredths_max,
        isReleased: row.returned_at !== null,
        givenBy: [{ graderId: row.graded_by, hundredths }],
      })),
    deducted: async (database, part) =>
      (await gradedAnswers(database, part)).filter(({ deductions }) => deductions !== null),
    async update(given, id, change) {
      const step = { ...given, tx: tables(given.tx) };
      const answer = await step.tx
        .selectFrom("paper_answers")
        .selectAll()
        .where("id", "=", id)
        .executeTakeFirst();
      const score = answer && (await scoreOfAnswer(step.tx, placeOf(answer)));
      const after = score && afterChange(score, change, score.hundredths_max);
      if (!answer || !score || !after) return;
      await writeAnswer(step, answer, {
        score: { ...score, ...after },
        kind: "rubric",
        changed_by: change.by,
      });
      await settlePaper(step, answer.paper_id);
    },
  });

/** Each question is one answer, and is matched to a skill like the criterion of a rubric. */
const evidenceFor = (about: Subject) =>
  learningEvidence({
    kind: about.kind,
    about,
    async ofStudents(database, { courseIds, studentIds }) {
      const exams = new Map(
        (await activitiesIn(database, courseIds, about.kind)).map((row) => [row.id, row]),
      );
      if (exams.size === 0) return [];
      const db = tables(database);
      const rows = await db
        .selectFrom("papers")
        .selectAll()
        .where("student_id", "in", studentIds)
        .where("exam_id", "in", [...exams.keys()])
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
          studentId: student_id ?? "",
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
      on([papersReturned, examQuestionsChanged], ({ courseId }) => ({ courseId })),
      on([paperChanged], ({ courseId, studentId }) => ({ courseId, studentIds: [studentId] })),
    ],
    criteria: {
      changedBy: [papersReturned, examQuestionsChanged],
      // The questions of a draft are secret.
      inCourse: async (database, courseId) =>
        gather(
          (await activitiesIn(database, [courseId], about.kind)).filter(({ published }) => published),
          async (exam) =>
            (await questionsOf(tables(database), exam)).map(({ id, label, text }) => ({
              id,
              activityId: exam.id,
              title: `${exam.title}, ${label}`,
              description: text,
            })),
        ),
    },
  });

/** An event reaches the notifications of both kinds, and only the one whose subject it is gets through. */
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
    mail: "at_once",
    line: (title) => `Your regrade request was answered: ${title}`,
    because: "you requested a regrade",
  }),
];

export const paperExamsContributions = [
  // Students do nothing in Lyceum for it, so it's never due or missing.
  activityKind({
    about: examSubject,
    dates: [],
    isExam: true,
    facts: paperFacts,
    isDue: () => false,
    isTask: () => false,
    openRegradeRequests,
  }),
  activityKind({
    about: homeworkSubject,
    ...homeworkTiming,
    facts: paperFacts,
    openRegradeRequests,
    loadText: async (database, exam) =>
      (await questionsOf(tables(database), exam)).map(({ text }) => text).join("\n"),
  }),
  ...[examSubject, homeworkSubject].flatMap((about) => [
    deductionsFor(about),
    evidenceFor(about),
    launchableWork(about, [paperChanged]),
    ...notificationsFor(about),
  ]),
];
