/** Hands out answers to graders, and shows them one. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { Box } from "#engines/documents/scans/geometry.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { isOverriddenField, loadIsOverridden } from "#slices/activities/api.ts";
import { changedBy, isAmong, visibleInWork } from "#slices/courses/api.ts";
import {
  claimWork,
  fromHundredths,
  historyOfAnswer,
  RegradeThread,
  RubricCriterion,
  requestsAbout,
  scoreOfAnswer,
  shownCriteria,
  threadReader,
} from "#slices/grading/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { isPlaced, isReturned, pagesOfPaper, paperById } from "../papers/papers.ts";
import { showsAnswer } from "../papers/settle.ts";
import { isStaffOfAnswer, isStaffOfExam } from "../policy.ts";
import { answerIdField, examIdField, PaperPicture, questionIdField } from "../schema.ts";
import type { AnswerRow, Db, QuestionRow } from "../tables.ts";
import { operation } from "../tables.ts";
import { gapsOf, gradeFields, pictureReader, shownGrade } from "./answers.ts";
import { placeOf } from "./scores.ts";

/** The answers to a question that this grader may see, with their papers' numbers. */
function answersTo(db: Db, questionId: string, among: ReadonlySet<string> | undefined) {
  return db
    .selectFrom("paper_answers as answer")
    .innerJoin("papers", "papers.id", "answer.paper_id")
    .select("answer.id")
    .where("question_id", "=", questionId)
    .where("is_ready", "=", true)
    .where(isAmong("student_id", among));
}

/** Claims several answers, so that the page can load their pictures ahead. */
export const claimAnswers = operation({
  name: "paper-exams.claimPaperAnswers",
  summary: "Gives you the next answers to a question that aren't graded. Other graders get different ones.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({
    examId: examIdField,
    questionId: questionIdField,
    after: z
      .int()
      .min(0)
      .default(0)
      .meta({ description: "Begins after the paper with this number, and comes around to it last." }),
  }),
  output: z.object({
    answerIds: z.array(z.string()),
    withOthers: z.int().meta({ description: "How many answers other graders have open." }),
  }),
  policy: isStaffOfExam,
  async handle({ input: { questionId, after }, found, actor, tx, now, skipAudit }) {
    skipAudit();
    const waiting = await answersTo(tx, questionId, await visibleInWork(tx, found, found.row))
      .select(["number", "student_id as studentId"])
      .where("answer.exam_id", "=", found.row.id)
      .where("answer.hundredths", "is", null)
      .orderBy("number")
      .execute();
    const { ids, withOthers } = await claimWork(
      { tx, now },
      {
        courseId: found.courseId,
        graderId: changedBy(actor),
        candidates: waiting.map((row) => ({ ...row, needsGrade: true })),
        fromId: waiting.find(({ number }) => number > after)?.id,
        portion: "several",
      },
    );
    return { answerIds: ids, withOthers };
  },
});

export const listAnswers = operation({
  name: "paper-exams.listPaperAnswers",
  summary: "Lists the answers to a question with their points, by the number of their paper.",
  kind: "read",
  input: z.strictObject({ examId: examIdField, questionId: questionIdField }),
  output: z.object({
    answers: z.array(
      z
        .object({ answerId: z.string(), paperNumber: z.int(), points: z.number().nullable() })
        .meta({ id: "ListedPaperAnswer" }),
    ),
  }),
  policy: isStaffOfExam,
  async handle({ input, found, db }) {
    const rows = await answersTo(db, input.questionId, await visibleInWork(db, found, found.row))
      .select(["number", "answer.hundredths"])
      .where("answer.exam_id", "=", found.row.id)
      .orderBy("number")
      .execute();
    return {
      answers: rows.map(({ id, number, hundredths }) => ({
        answerId: id,
        paperNumber: number,
        points: hundredths === null ? null : fromHundredths(hundredths),
      })),
    };
  },
});

export const getAnswer = operation({
  name: "paper-exams.getPaperAnswer",
  summary: "Gets one answer to grade, without the student's name.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({ answerId: answerIdField }),
  output: z.object({
    answerId: z.string(),
    questionId: z.string(),
    label: z.string(),
    pointsMax: z.number(),
    paperId: z.string(),
    paperNumber: z.int(),
    pictures: z.array(PaperPicture),
    missingPages: z.array(z.int()).meta({ description: "Of those that the question is on." }),
    otherPages: z.int().meta({ description: "Extra pages that aren't assigned to any question." }),
    boxes: z
      .array(
        z.object({ box: Box, isCorrect: z.boolean(), isMarked: z.boolean() }).meta({ id: "PaperChoiceBox" }),
      )
      .meta({ description: "Of a choice question, in the first picture." }),
    ...gradeFields,
    criteria: z.array(RubricCriterion).meta({ description: "Empty if the question has no rubric." }),
    isAutomatic: z.boolean(),
    isOverridden: isOverriddenField,
    isReturned: z.boolean(),
    version: z.int(),
    history: z
      .array(
        z
          .object({ points: z.number().nullable(), graderName: z.string(), changedAt: z.int() })
          .meta({ id: "PaperGradeChange" }),
      )
      .meta({ description: "The latest first. The name is empty for what Lyceum did." }),
    regradeRequests: z.array(RegradeThread),
  }),
  policy: isStaffOfAnswer,
  async handle({ found: { row: answer, parent: exam }, db, slices, now }) {
    const paper = present(await paperById(db, answer.paper_id), "an answer has a paper");
    const question = await questionOf(db, answer);
    const pages = (await pagesOfPaper(db, paper)).filter(isPlaced);
    const reading = pages
      .flatMap(({ readings }) => readings)
      .find(({ questionId }) => questionId === question.id);
    const score = await scoreOfAnswer(db, placeOf(answer));
    const changes = await historyOfAnswer(db, placeOf(answer));
    const nameOf = await namesOf(
      db,
      changes.flatMap((row) => row.changed_by ?? []),
    );
    const studentIds = paper.student_id === null ? [] : [paper.student_id];
    const requests = await requestsAbout(db, { work_id: paper.id, part_id: question.id });
    return {
      answerId: answer.id,
      questionId: question.id,
      label: question.label,
      pointsMax: fromHundredths(question.hundredths_max),
      paperId: paper.id,
      paperNumber: paper.number,
      pictures: (
        await pictureReader(
          db,
          pages.filter((page) => showsAnswer(page, question)),
        )
      ).answer(question),
      ...gapsOf(paper, pages, question),
      boxes:
        reading && question.correct.length > 0
          ? question.boxes.map((box, at) => ({
              box,
              isCorrect: question.correct.includes(at),
              isMarked: reading.marked.includes(at),
            }))
          : [],
      ...shownGrade(answer, score),
      criteria: shownCriteria(question.criteria ?? []),
      isAutomatic: answer.hundredths !== null && score === null,
      isOverridden: await loadIsOverridden({ database: db, slices, now }, exam.id, studentIds),
      isReturned: isReturned(exam, paper),
      version: answer.version,
      history: changes.map(({ hundredths, changed_by, changed_at }) => ({
        points: hundredths === null ? null : fromHundredths(hundredths),
        graderName: nameOf(changed_by ?? ""),
        changedAt: changed_at,
      })),
      regradeRequests: requests.map(await threadReader(db, requests)),
    };
  },
});

/** Refuses an answer whose question was just removed. */
export async function questionOf(db: Db, { question_id }: AnswerRow): Promise<QuestionRow> {
  const question = await db
    .selectFrom("paper_questions")
    .selectAll()
    .where("id", "=", question_id)
    .executeTakeFirst();
  if (question === undefined) throw refusalOfDecision(denyNotFound("answer"));
  return question;
}
