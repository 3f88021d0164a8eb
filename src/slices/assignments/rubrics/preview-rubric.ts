import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { cutPage, decodeCursor, pageFields } from "#kernel/declare/paging.ts";
import { isScalable } from "#shared/grade-totals/scaling.ts";
import {
  fromHundredths,
  loadScoreMover,
  rubricsInForce,
  type Score,
  scaledScore,
} from "#slices/grading/api.ts";
import { scalesGradesField } from "../assignment/scale-grades.ts";
import { loadCountedGrades, pointsSeen } from "../grading/counted-grades.ts";
import { nameView } from "../grading/pseudonyms.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { needsRegrading } from "./regrading.ts";

const RubricMove = z
  .object({
    submissionId: z.string(),
    studentId: z.string(),
    studentName: z.string(),
    outcome: z.enum(["moves", "regrade"]).meta({
      id: "RubricMoveOutcome",
      description:
        "`regrade`: a selected level was removed, a criterion was added, or there are only tests so far. The old grade stays, scaled if you chose that, until someone grades the submission again.",
    }),
    pointsBefore: z.number(),
    points: z
      .number()
      .nullable()
      .meta({ description: "Null if someone needs to grade the submission again." }),
    pointsUntilRegraded: z
      .number()
      .nullable()
      .meta({ description: "What such a grade is worth until then. Otherwise null." }),
    isReleased: z.boolean(),
  })
  .meta({ id: "RubricMove" });

/** Shows how a proposed rubric changes each grade. Grades that stay the same are only counted. */
export const previewRubric = operation({
  name: "assignments.previewRubric",
  summary: "Previews which grades a proposed rubric would change, and how.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField, scalesGrades: scalesGradesField, ...pageFields }),
  output: z
    .object({
      version: z
        .int()
        .meta({ description: "The version of the proposal. Send it when you apply the rubric." }),
      pointsMaxBefore: z.number(),
      pointsMax: z.number().meta({ description: "The assignment's maximum once the rubric is applied." }),
      moves: z.int(),
      regrades: z.int(),
      stays: z.int(),
      releasedMoves: z.int().meta({ description: "How many of these grades students can already see." }),
      items: z.array(RubricMove),
      nextCursor: z.string().nullable(),
    })
    .meta({ id: "RubricPreview" }),
  policy: isStaffOfAssignment,
  async handle({ input, found, db, slices, now }) {
    const { assignmentId } = input;
    const { next } = await rubricsInForce(db, assignmentId);
    if (next === null) throw new Refusal("not_found", "There is no proposed change to this rubric.");
    const [earlierMax, hundredthsMax] = [found.row.points_max_hundredths, next.points_max_hundredths];
    const isScaled = input.scalesGrades && isScalable([earlierMax, hundredthsMax]);
    const rows = await db
      .selectFrom("grades")
      .selectAll()
      .where("assignment_id", "=", assignmentId)
      .orderBy("submission_id")
      .orderBy("student_id")
      .execute();
    const gradeOf = await loadCountedGrades({ database: db, slices, now }, rows, "staff");
    const scaled = (score: Score) =>
      isScaled ? scaledScore(score, [earlierMax, hundredthsMax], next) : score;
    const scores = rows.flatMap((row) => gradeOf(row).scores).map(scaled);
    const move = await loadScoreMover(db, found.row, scores, next);
    const looked = rows.flatMap((row) => {
      const grade = gradeOf(row);
      const moved = grade.scores
        .map(scaled)
        .map((score) => (score.rubric_version === null ? score : (move(score) ?? score)));
      const after = grade.recount(moved, hundredthsMax);
      const isWaiting = needsRegrading(moved, next);
      if (!isWaiting && earlierMax === hundredthsMax && moved.every((score) => score.rubric_version === null))
        return [];
      const isSame = after.scored.every(({ hundredths }, at) => hundredths === grade.scored[at]?.hundredths);
      const outcome = isWaiting ? ("regrade" as const) : isSame ? ("stays" as const) : ("moves" as const);
      const points = pointsSeen(after);
      return {
        row,
        outcome,
        before: pointsSeen(grade) ?? 0,
        after: points === null ? null : fromHundredths(points),
      };
    });
    const changed = looked.flatMap(({ outcome, ...each }) =>
      outcome === "stays" ? [] : [{ ...each, outcome }],
    );
    const regrades = changed.filter(({ outcome }) => outcome === "regrade").length;
    const from = input.cursor === undefined ? 0 : decodeCursor(input.cursor, ["integer"])[0];
    const slice = changed.slice(from, from + input.limit + 1).map((each, at) => ({ ...each, at: from + at }));
    const names = await nameView(
      db,
      assignmentId,
      slice.map(({ row }) => row.student_id),
    );
    const page = cutPage(
      slice,
      input.limit,
      ({ at }) => [at + 1],
      ({ row, outcome, before, after }) => ({
        submissionId: row.submission_id,
        studentId: names.idOf(row.student_id, row.submission_id),
        studentName: names.nameOf(row.student_id, row.submission_id),
        outcome,
        pointsBefore: fromHundredths(before),
        points: outcome === "regrade" ? null : after,
        pointsUntilRegraded: outcome === "regrade" ? after : null,
        isReleased: row.released_at !== null,
      }),
    );
    return {
      version: next.version,
      pointsMaxBefore: fromHundredths(earlierMax),
      pointsMax: fromHundredths(hundredthsMax),
      moves: changed.length - regrades,
      regrades,
      stays: looked.length - changed.length,
      releasedMoves: changed.filter(({ row, outcome }) => outcome === "moves" && row.released_at !== null)
        .length,
      ...page,
    };
  },
});
