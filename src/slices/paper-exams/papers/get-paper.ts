/** A whole paper with its grades, for staff and for its student. Names are covered in both. */

import { z } from "zod";
import type { Time } from "#base/time.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import {
  GradeSteps,
  LateCost,
  lateCostOf,
  lateDeductionIn,
  latePointsField,
  loadGradeSteps,
  loadStandings,
  ownStandings,
  type Standing,
  shownDeduction,
} from "#slices/activities/api.ts";
import { PersonName, visibleInWork } from "#slices/courses/api.ts";
import {
  fromHundredths,
  loadAnswerScores,
  RegradeThread,
  requestsAbout,
  threadReader,
} from "#slices/grading/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { questionsOf } from "../exam/exams.ts";
import { fileReader } from "../files.ts";
import { gradeFields, mayRequest, pictureReader, shownGrade } from "../grading/answers.ts";
import { whyClosed } from "../homework.ts";
import { isHomework, isStaffOfExam, isStaffOfPaper, takesExam } from "../policy.ts";
import { stacksOfPaper } from "../scans/upload-scans.ts";
import { examIdField, PaperPicture, paperIdField } from "../schema.ts";
import type { Db, ExamRow, PaperRow } from "../tables.ts";
import { operation } from "../tables.ts";
import { isPlaced, isReturned, pagesOfPaper, papersByStudent, papersOf } from "./papers.ts";
import { answersOf } from "./settle.ts";

const GradedQuestion = z
  .object({
    questionId: z.string(),
    answerId: z.string().nullable().meta({ description: "Null until the paper can be graded." }),
    label: z.string(),
    pointsMax: z.number(),
    ...gradeFields,
    pictures: z.array(PaperPicture),
    regradeRequests: z.array(RegradeThread),
    regradeEndsAt: z
      .int()
      .nullable()
      .meta({ description: "Until when the student can request a regrade. Null if they can't." }),
  })
  .meta({ id: "GradedPaperQuestion" });

const Paper = z
  .object({
    paperId: z.string(),
    number: z.int(),
    points: z.number().nullable().meta({ description: "After any late deduction." }),
    pointsMax: z.number(),
    lateDeduction: z
      .object({
        rawPoints: z.number().meta({ description: "The sum of the questions." }),
        latePercent: z.int(),
        latePoints: latePointsField,
      })
      .meta({ id: "PaperLateDeduction" })
      .nullable(),
    missingPages: z.array(z.int()),
    pages: z.array(
      z
        .object({ number: z.int().meta({ description: "0 for an extra page." }), picture: PaperPicture })
        .meta({ id: "PaperPage" }),
    ),
    questions: z.array(GradedQuestion),
  })
  .meta({ id: "Paper" });
export type Paper = z.output<typeof Paper>;

/** Before any late deduction. The caller decides who gets it. */
export async function loadPaper(
  db: Db,
  exam: ExamRow,
  paper: PaperRow,
  now: Time,
  overriddenAt: number | null = null,
): Promise<Paper> {
  const pages = (await pagesOfPaper(db, paper)).filter(isPlaced);
  const picturesOf = await pictureReader(db, pages);
  const answers = await answersOf(db, paper);
  const scoreOf = await loadAnswerScores(db, [paper.id]);
  const requests = await requestsAbout(db, { work_id: paper.id });
  const threadOf = await threadReader(db, requests);
  return {
    paperId: paper.id,
    number: paper.number,
    points: paper.hundredths === null ? null : fromHundredths(paper.hundredths),
    pointsMax: fromHundredths(exam.points_max_hundredths),
    lateDeduction: null,
    missingPages: paper.missing_pages,
    pages: pages.flatMap((page) =>
      picturesOf.page(page).map((picture) => ({ number: page.number, picture })),
    ),
    questions: (await questionsOf(db, exam)).map((question) => {
      const answer = answers.find((row) => row.question_id === question.id);
      const own = requests.filter((row) => row.part_id === question.id);
      const may = mayRequest(exam, paper, own[0], { now, overriddenAt });
      return {
        questionId: question.id,
        answerId: answer?.id ?? null,
        label: question.label,
        pointsMax: fromHundredths(question.hundredths_max),
        ...shownGrade(answer, scoreOf({ work_id: paper.id, part_id: question.id })),
        pictures: picturesOf.answer(question),
        regradeRequests: own.map(threadOf),
        regradeEndsAt: may.may ? may.until : null,
      };
    }),
  };
}

/** The paper with the late deduction that its student's standing has. */
function counted(paper: Paper, standing: Standing): Paper {
  const [rawPoints, hundredths] = [paper.points, standing.steps?.hundredths];
  const late = shownDeduction(lateDeductionIn(standing));
  if (rawPoints === null || late.latePercent === 0 || hundredths == null) return paper;
  return { ...paper, points: fromHundredths(hundredths), lateDeduction: { rawPoints, ...late } };
}

export const getPaper = operation({
  name: "paper-exams.getPaper",
  summary: "Gets a whole paper with its grades, without the student's name.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({ paperId: paperIdField }),
  output: Paper,
  policy: isStaffOfPaper,
  async handle({ found: { row, parent }, db, now, slices }) {
    const paper = await loadPaper(db, parent, row, now);
    if (row.student_id === null || parent.hides_names) return paper;
    const question = { studentIds: [row.student_id], reader: "staff" } as const;
    const standingOf = await loadStandings({ database: db, slices, now }, [parent], question);
    return counted(paper, standingOf(parent, row.student_id));
  },
});

const OwnPage = z
  .object({
    pageId: z.string(),
    isSubmitted: z.boolean(),
    turns: z.int(),
    questionIds: z.array(z.string()),
    file: FileReference,
  })
  .meta({ id: "HomeworkPage" });

const Homework = z
  .object({
    pages: z.array(OwnPage),
    uploads: z.array(
      z
        .object({
          stackId: z.string(),
          isSubmitted: z.boolean(),
          title: z.string(),
          failure: serverText.nullable().meta({ description: "Null while it's being read." }),
        })
        .meta({ id: "HomeworkUpload" }),
    ),
    submittedAt: z.int().nullable(),
    closedBecause: serverText.nullable().meta({ description: "Why you can't submit now. Null if you can." }),
    lateCost: LateCost.nullable().meta({ description: "What submitting now costs. Null if you're on time." }),
  })
  .meta({ id: "OwnHomework" });

export const getMyPaper = operation({
  name: "paper-exams.getMyPaper",
  summary: "Gets your paper once it's returned, and the pages that you have uploaded for homework.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({ examId: examIdField }),
  output: z.object({ paper: Paper.nullable(), homework: Homework.nullable() }),
  policy: takesExam,
  async handle({ found: { row: exam }, db, actor, now, slices }) {
    const { personId } = personOf(actor);
    const asking = { database: db, actor, now, slices };
    const standing = (await ownStandings(asking, [exam]))(exam);
    // The person viewing the course as this student may be grading their paper.
    const isHidden = exam.hides_names && isLookedAs(actor);
    const paper = isHidden ? undefined : (await papersByStudent(db, exam.id, [personId])).get(personId);
    if (paper && isReturned(exam, paper))
      return {
        paper: counted(await loadPaper(db, exam, paper, now, standing.overriddenAt), standing),
        homework: null,
      };
    if (!isHomework(exam)) return { paper: null, homework: null };
    const stacks = paper ? await stacksOfPaper(db, paper) : [];
    // Leave out the pages of files that are still being read. Until a file is done, it's submitted as a whole.
    const unread = stacks.flatMap(({ id, state }) => (state === "done" ? [] : id));
    const pages = (paper ? await pagesOfPaper(db, paper) : []).filter(
      (page) => isPlaced(page) || !unread.includes(page.stack_id),
    );
    const fileOf = await fileReader(db, pages, ["original"]);
    const homework = {
      pages: pages.flatMap((page) => {
        const file = fileOf(page, "original");
        return file === null
          ? []
          : {
              pageId: page.id,
              isSubmitted: isPlaced(page),
              turns: page.turns,
              questionIds: page.question_ids,
              file,
            };
      }),
      uploads: stacks.flatMap(({ id, title, state, failure }) =>
        state === "done" && failure === ""
          ? []
          : {
              stackId: id,
              isSubmitted: state === "submitted",
              title,
              failure: failure || null,
            },
      ),
      submittedAt: paper?.submitted_at ?? null,
      closedBecause: await whyClosed(db, exam, { studentId: personId, paper }, now),
      lateCost: await lateCostOf(asking, { activity: exam, dueAt: standing.dueAt }),
    };
    return { paper: null, homework };
  },
});

export const listPapers = operation({
  name: "paper-exams.listPapers",
  summary: "Lists the papers of an exam with their students and points.",
  kind: "read",
  input: z.strictObject({ examId: examIdField }),
  output: z.object({
    papers: z.array(
      z
        .object({
          paperId: z.string(),
          number: z.int(),
          student: PersonName.nullable().meta({
            description: "Null if it isn't matched, and while names are hidden.",
          }),
          points: z.number().nullable().meta({ description: "The grade that counts." }),
          steps: GradeSteps.nullable(),
          isReturned: z.boolean(),
          isLate: z.boolean(),
        })
        .meta({ id: "ListedPaper" }),
    ),
  }),
  policy: isStaffOfExam,
  async handle({ found, db, slices, now }) {
    const rows = await papersOf(db, found.row, await visibleInWork(db, found, found.row));
    const papers = found.row.hides_names ? rows.map((row) => ({ ...row, student_id: null })) : rows;
    const studentIds = papers.flatMap((paper) => paper.student_id ?? []);
    const nameOf = await namesForStaff(db, studentIds);
    const standingOf = await loadStandings({ database: db, slices, now }, [found.row], {
      studentIds,
      reader: "staff",
    });
    const stepsOf = await loadGradeSteps({ database: db, slices }, [found.row]);
    return {
      papers: papers.map(({ id, number, student_id: personId, hundredths, returned_at }) => {
        const standing = personId === null ? null : standingOf(found.row, personId);
        const steps = standing && stepsOf(found.row, standing);
        return {
          paperId: id,
          number,
          student: personId === null ? null : { personId, name: nameOf(personId) },
          points: steps?.points ?? (hundredths === null ? null : fromHundredths(hundredths)),
          steps,
          isReturned: returned_at !== null,
          isLate: standing?.isLate === true,
        };
      }),
    };
  },
});
