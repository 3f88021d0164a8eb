/** Gives papers back, and says how the class did. */

import { z } from "zod";
import { loadClass, recordAllFacts } from "#slices/activities/api.ts";
import { announceRelease, fromHundredths, releasesGrades } from "#slices/grading/api.ts";
import { papersReturned } from "../events.ts";
import { questionsOf } from "../exam/exams.ts";
import { examRows, isStaffOfExam } from "../policy.ts";
import { examIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { canBeReturned, papersOf } from "./papers.ts";

/** Each changes one row. */
const papersPerCall = 500;

/** Papers that are graded or matched later stay with staff until this is called again. */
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
  async handle(context) {
    const {
      tx,
      now,
      emit,
      found: { row: exam },
    } = context;
    const ready = (await papersOf(tx, exam)).filter(canBeReturned);
    const ids = ready.slice(0, papersPerCall).map(({ id }) => id);
    if (ids.length === 0) return { returned: 0, left: 0 };
    await tx.updateTable("papers").set({ returned_at: now }).where("id", "in", ids).execute();
    if (!exam.published || !exam.posted)
      await examRows.update(context, exam, { published: true, posted: true });
    await recordAllFacts(tx, exam.id);
    emit(papersReturned, { courseId: exam.course_id, examId: exam.id, returnedAt: now });
    announceRelease(emit, "release", { courseId: exam.course_id, activityId: exam.id });
    return { returned: ids.length, left: ready.length - ids.length };
  },
});

const bars = 10;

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
          discrimination: z.number().nullable().meta({
            description: "Its correlation with the rest of the exam, from 5 fully graded papers on.",
          }),
        })
        .meta({ id: "PaperQuestionStatistics" }),
    ),
  }),
  policy: isStaffOfExam,
  async handle({ found: { row: exam }, db }) {
    const { mean, median, sampleCorrelation, sampleStandardDeviation } = await import("simple-statistics");
    function summaryOf(all: readonly number[], hundredthsMax: number): z.output<typeof Summary> {
      const figure = (of: (values: number[]) => number) =>
        all.length === 0 ? null : fromHundredths(Math.round(of([...all])));
      const barOf = (each: number) => Math.min(bars - 1, Math.floor((bars * each) / (hundredthsMax || 1)));
      return {
        count: all.length,
        pointsMax: fromHundredths(hundredthsMax),
        mean: figure(mean),
        median: figure(median),
        standardDeviation: all.length < 2 ? null : figure(sampleStandardDeviation),
        histogram: Array.from({ length: bars }, (_, bar) => all.filter((each) => barOf(each) === bar).length),
      };
    }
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
        const whole = rows.filter((row) => totals.get(row.paper_id) !== null);
        const rest = whole.map((row) => (totals.get(row.paper_id) ?? 0) - row.hundredths);
        const correlation =
          whole.length < 5
            ? Number.NaN
            : sampleCorrelation(
                whole.map((row) => row.hundredths),
                rest,
              );
        return {
          questionId: id,
          label,
          summary: summaryOf(
            rows.map((row) => row.hundredths),
            hundredths_max,
          ),
          discrimination: Number.isFinite(correlation) ? Math.round(100 * correlation) / 100 : null,
        };
      }),
    };
  },
});
