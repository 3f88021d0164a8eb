/** Gives papers back, and says how the class did. */

import { z } from "zod";
import { loadClass, recordAllFacts, releaseEnteredGrades, setActivity } from "#slices/activities/api.ts";
import {
  announceRelease,
  discriminationOf,
  fromHundredths,
  releasesGrades,
  studentsMin,
  summaryOfGrades,
} from "#slices/grading/api.ts";
import { papersReturned } from "../events.ts";
import { questionsOf } from "../exam/exams.ts";
import { examRows, isStaffOfExam } from "../policy.ts";
import { examIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { showNames } from "./hidden-names.ts";
import { canBeReturned, countUnmatchedPapers, papersOf } from "./papers.ts";

/** Each changes one row. */
const papersPerCall = 500;

/** Papers that are graded or matched later stay with staff until this is called again. Names are shown once none is left to grade. */
export const returnPapers = operation({
  name: "paper-exams.returnPapers",
  summary: "Returns the papers that are matched and fully graded to their students, and publishes the exam.",
  kind: "command",
  input: z.strictObject({ examId: examIdField }),
  output: z.object({
    returned: z.int(),
    left: z.int().meta({ description: "Call it again until this is 0." }),
  }),
  policy: releasesGrades(isStaffOfExam),
  // An entered grade gives its late days to other work.
  announcesGrades: ({ found: { row } }) => ({
    courseId: row.course_id,
    activityIds: [row.id],
    onlyOtherWork: true,
  }),
  async handle(context) {
    const {
      tx,
      now,
      emit,
      found: { row: exam },
    } = context;
    const papers = await papersOf(tx, exam);
    const ready = papers.filter(canBeReturned);
    const ids = ready.slice(0, papersPerCall).map(({ id }) => id);
    await releaseEnteredGrades(context, exam);
    if (ids.length === 0) return { returned: 0, left: 0 };
    await tx.updateTable("papers").set({ returned_at: now }).where("id", "in", ids).execute();
    if (!exam.published || !exam.posted)
      await examRows.update(context, exam, { published: true, posted: true });
    if (ready.length === ids.length && papers.every(({ hundredths }) => hundredths !== null))
      await showNames(context, exam);
    // From now on, a student without a paper has missed the exam. Until all are matched, they may have written one.
    const isNews = exam.due_at !== null || exam.released_at === null;
    if (isNews && (await countUnmatchedPapers(tx, [exam.id])).size === 0)
      await setActivity(tx, exam.id, { released_at: now });
    await recordAllFacts(tx, exam.id);
    emit(papersReturned, { courseId: exam.course_id, examId: exam.id, returnedAt: now });
    announceRelease(emit, "release", { courseId: exam.course_id, activityId: exam.id });
    return { returned: ids.length, left: ready.length - ids.length };
  },
});

const Summary = z
  .object({
    count: z.int(),
    pointsMax: z.number(),
    mean: z.number().nullable(),
    median: z.number().nullable(),
    standardDeviation: z.number().nullable(),
    histogram: z
      .array(z.int())
      .meta({ description: "How many got each tenth of the points. Full points count in the last." }),
  })
  .meta({ id: "PaperPointsSummary" });

const rounded = (figure: number | null) => (figure === null ? null : Math.round(100 * figure) / 100);

function summaryOf(hundredths: readonly number[], hundredthsMax: number): z.output<typeof Summary> {
  const { mean, median, deviation, distribution } = summaryOfGrades(hundredths, hundredthsMax);
  return {
    count: hundredths.length,
    pointsMax: fromHundredths(hundredthsMax),
    mean: rounded(mean),
    median: rounded(median),
    standardDeviation: rounded(deviation),
    histogram: distribution,
  };
}

export const getStatistics = operation({
  name: "paper-exams.getPaperStatistics",
  summary: "Shows how the class did on each question and on the whole exam.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ examId: examIdField }),
  output: z.object({
    total: Summary,
    questions: z.array(
      z
        .object({
          questionId: z.string(),
          label: z.string(),
          summary: Summary,
          discrimination: z
            .number()
            .nullable()
            .meta({
              description: `Its correlation with the rest of the exam, from ${studentsMin} fully graded papers on.`,
            }),
        })
        .meta({ id: "PaperQuestionStatistics" }),
    ),
  }),
  policy: isStaffOfExam,
  async handle({ found: { row: exam }, db }) {
    const { isCounted } = await loadClass(db, exam.course_id);
    const totals = new Map(
      (await papersOf(db, exam)).flatMap(({ id, is_ready, hundredths, student_id }) =>
        is_ready && (student_id === null || isCounted(exam, student_id)) ? [[id, hundredths]] : [],
      ),
    );
    const answers = await db
      .selectFrom("paper_answers")
      .select(["question_id", "paper_id", "hundredths"])
      .where("exam_id", "=", exam.id)
      .execute();
    const graded = answers.flatMap(({ hundredths, ...row }) =>
      hundredths === null || !totals.has(row.paper_id) ? [] : { ...row, hundredths },
    );
    const byQuestion = Map.groupBy(graded, (row) => row.question_id);
    return {
      total: summaryOf(
        [...totals.values()].flatMap((each) => each ?? []),
        exam.points_max_hundredths,
      ),
      questions: (await questionsOf(db, exam)).map(({ id, label, hundredths_max }) => {
        const rows = byQuestion.get(id) ?? [];
        const discrimination = discriminationOf(
          rows.map(({ paper_id, hundredths }) => {
            const total = totals.get(paper_id) ?? null;
            return {
              share: hundredths / (hundredths_max || 1),
              rest: total === null ? null : total - hundredths,
            };
          }),
        );
        return {
          questionId: id,
          label,
          summary: summaryOf(
            rows.map((row) => row.hundredths),
            hundredths_max,
          ),
          discrimination: rounded(discrimination?.value ?? null),
        };
      }),
    };
  },
});
