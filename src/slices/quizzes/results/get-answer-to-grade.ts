import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { isOverriddenField, loadIsOverridden } from "#slices/activities/api.ts";
import { changedBy, idField, sectionFilterField } from "#slices/courses/api.ts";
import {
  ChosenLevel,
  deductionFields,
  fromHundredths,
  historyOfAnswer,
  RegradeThread,
  RubricCriterion,
  requestsAbout,
  shownScore,
  threadReader,
} from "#slices/grading/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import {
  criteriaOf,
  ItemImage,
  ItemResponse,
  ItemScore,
  imagesFor,
  itemIdField,
  ShownItem,
  show,
  staffKeys,
  variantOf,
} from "#slices/question-bank/api.ts";
import { placeOf } from "../attempts/attempts.ts";
import { keyScoresOf } from "../attempts/key-scores.ts";
import { withoutFeedback } from "../attempts/questions.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { correctionsOf } from "../quiz/quizzes.ts";
import { openRegradeRequests } from "../regrade-requests/requests.ts";
import { Correction, quizIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadContents, requireAsked } from "./answers.ts";
import { answersToGrade } from "./answers-to-grade.ts";
import { pointsOf } from "./grade.ts";
import { equalAnswerIds } from "./grade-equal-answers.ts";
import { hidesNamesField, namesInAttempt, shownFile } from "./hidden-names.ts";
import { responseText } from "./response-text.ts";
import { TryToGrade, triesToGrade } from "./tries-to-grade.ts";

const AnswerGrade = z
  .object({
    version: z.int(),
    points: z.number().nullable().meta({ description: "Null if the grader left the points to the key." }),
    levels: z.array(ChosenLevel),
    comment: z.string(),
    graderName: z.string(),
    gradedAt: z.int().meta({ description: "Milliseconds UTC." }),
    ...deductionFields,
  })
  .meta({ id: "AnswerGrade" });

const AnswerToGrade = z
  .object({
    answerId: z.string(),
    attemptId: z.string().meta({ description: "Empty with `hidesNames`." }),
    studentName: z.string(),
    studentId: z.string().nullable().meta({ description: "Null while names are hidden." }),
    title: z.string(),
    item: ShownItem,
    response: ItemResponse.nullable(),
    score: ItemScore.nullable().meta({
      description: "By the key, with how the answer was read. It has no feedback.",
    }),
    tries: z.array(TryToGrade).meta({
      description: "Oldest first, if the answer was checked and the key can't decide all of its tries.",
    }),
    files: z.array(z.object({ fileId: z.string(), file: FileReference })),
    solution: z.string().meta({ description: "A correct answer or the model answer, in Markdown." }),
    graderNotes: z.string(),
    criteria: z.array(RubricCriterion),
    images: z.array(ItemImage),
    points: z.number().nullable().meta({ description: "What counts now. Null if it needs a grade." }),
    pointsMax: z.number(),
    isOverridden: isOverriddenField,
    correction: Correction.nullable(),
    grades: z.array(AnswerGrade).meta({ description: "The grades that people gave, newest first." }),
    place: z.int().meta({ description: "Its position among the answers to the question, from 1." }),
    count: z.int(),
    toGrade: z.int(),
    previousId: z.string().nullable(),
    nextId: z.string().nullable(),
    nextUngradedId: z.string().nullable(),
    equalAnswers: z.int().meta({ description: "How many answers without a person's grade are the same." }),
    regradeRequests: z.array(RegradeThread).meta({ description: "Newest first." }),
    nextRequestPath: z.string().nullable().meta({
      description: "The page of the quiz's next open regrade request, if this answer has one too.",
    }),
  })
  .meta({ id: "AnswerToGrade" });
export type AnswerToGrade = z.output<typeof AnswerToGrade>;

/** The question is as the student saw it. The rubric and notes are the newest, because they're often written later. */
export const getAnswerToGrade = operation({
  name: "quizzes.getAnswerToGrade",
  summary: "Returns one of the answers to a question, with its grades and the ids of its neighbors.",
  kind: "read",
  input: z.strictObject({
    quizId: quizIdField,
    sectionId: sectionFilterField,
    itemId: itemIdField,
    answerId: idField("the answer, by default the first that needs a grade").optional(),
    hidesNames: hidesNamesField,
  }),
  output: AnswerToGrade,
  policy: isStaffOfQuiz,
  async handle({
    input: { quizId, itemId, answerId, sectionId, hidesNames },
    found,
    actor,
    db,
    slices,
    now,
  }) {
    const { row: quiz } = found;
    const newest = await requireAsked(db, quiz, itemId);
    const { inCourse, chosen, all } = await answersToGrade(db, found, {
      quizId,
      itemId,
      answerId,
      sectionId,
    });
    const ids = all.map(({ id }) => id);
    const ungraded = all.filter((row) => row.points_hundredths === null).map(({ id }) => id);
    const id = answerId ?? ungraded[0] ?? ids[0] ?? "";
    const at = ids.indexOf(id);
    if (at < 0) throw new Refusal("not_found", "There is no such answer in a submitted attempt.");
    const answer = await db
      .selectFrom("quiz_answers")
      .selectAll()
      .where("id", "=", id)
      .executeTakeFirstOrThrow();
    const grades = await historyOfAnswer(db, placeOf(answer));
    const files = await db
      .selectFrom("quiz_answer_files")
      .selectAll()
      .where("attempt_id", "=", answer.attempt_id)
      .orderBy("id")
      .execute();
    const names = await namesInAttempt(db, answer, hidesNames);
    const nameOf = await namesForStaff(
      db,
      grades.flatMap((row) => row.changed_by ?? []),
    );
    const { modelAnswer, graderNotes } = newest.content;
    const contentOf = await loadContents(db, [answer]);
    const variant = variantOf({ ...contentOf(answer), modelAnswer, graderNotes }, answer.seed);
    const question = {
      item: show(variant, { shuffle: false }),
      solution: responseText(variant, staffKeys(inCourse)(variant).response),
      graderNotes: variant.graderNotes,
    };
    const { response } = answer;
    const { saved } = keyScoresOf(answer);
    const requests = await requestsAbout(db, { work_id: answer.attempt_id, part_id: answer.item_id });
    const open =
      requests[0]?.state === "open" && inCourse.access === found.access
        ? await openRegradeRequests(db, [quizId])
        : [];
    const nextRequest = open.find(
      ({ studentId, path }) => !path.endsWith(id) && (chosen?.has(studentId) ?? true),
    );
    const equalIds = await equalAnswerIds(db, answer, { among: chosen, graderId: changedBy(actor) });
    return {
      ...question,
      answerId: id,
      attemptId: hidesNames ? "" : answer.attempt_id,
      studentName: names.nameOf(answer.student_id, null),
      studentId: hidesNames ? null : answer.student_id,
      title: newest.title,
      response,
      score: saved && withoutFeedback(saved),
      tries: await triesToGrade(db, answer, variant),
      files: files
        .filter((row) => response?.fileIds.includes(row.id))
        .map((row) => ({ fileId: row.id, file: shownFile(names, row) })),
      criteria: criteriaOf(newest.content),
      images: await imagesFor(db, quiz.course_id, question),
      points: pointsOf(answer.points_hundredths),
      pointsMax: fromHundredths(answer.points_max_hundredths),
      isOverridden: await loadIsOverridden({ database: db, slices, now }, quizId, [answer.student_id]),
      correction: correctionsOf(quiz).get(itemId) ?? null,
      grades: grades.map((row) => ({
        version: row.version ?? 0,
        points: pointsOf(row.hundredths),
        graderName: nameOf(row.changed_by ?? ""),
        gradedAt: row.changed_at,
        ...shownScore(row),
      })),
      place: at + 1,
      count: ids.length,
      toGrade: ungraded.length,
      previousId: ids[at - 1] ?? null,
      nextId: ids[at + 1] ?? null,
      nextUngradedId: ungraded.find((other) => other > id) ?? ungraded.find((other) => other < id) ?? null,
      equalAnswers: equalIds.length,
      regradeRequests: requests.map(await threadReader(db, requests)),
      nextRequestPath: nextRequest?.path ?? null,
    };
  },
});
