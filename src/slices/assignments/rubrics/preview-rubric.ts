import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { cutPage, decodeCursor, pageFields } from "#kernel/declare/paging.ts";
import { scaleBetween, scaledGrade, scalesGradesField } from "../assignment/scale-grades.ts";
import { countedHundredths } from "../deadlines/late-policy.ts";
import { givenPoints } from "../grading/grade-writer.ts";
import { fromHundredths } from "../grading/points.ts";
import { nameView, withoutLateness } from "../grading/pseudonyms.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { type GradesTable, operation } from "../tables.ts";
import type { Move } from "./rubric.ts";
import { moveGrade } from "./rubric.ts";
import { choicesOf, rubricsInForce } from "./rubrics.ts";

const RubricMove = z
  .object({
    submissionId: z.string(),
    studentId: z.string(),
    studentName: z.string(),
    outcome: z.enum(["moves", "regrade"]).meta({
      id: "RubricMoveOutcome",
      description:
        "`regrade`: a selected level was removed, or a criterion was added. The old grade stays until someone grades the submission again.",
    }),
    pointsBefore: z.number(),
    points: z
      .number()
      .nullable()
      .meta({ description: "Null if someone needs to grade the submission again." }),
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
  async handle({ input, found, db }) {
    const { assignmentId } = input;
    const { next } = await rubricsInForce(db, assignmentId);
    if (next === null) throw new Refusal("not_found", "There is no proposed change to this rubric.");
    const [earlierMax, hundredthsMax] = [found.row.points_max_hundredths, next.row.points_max_hundredths];
    const scaled = input.scalesGrades ? scaleBetween(earlierMax, hundredthsMax) : null;
    const rows = await db
      .selectFrom("grades")
      .selectAll()
      .where("assignment_id", "=", assignmentId)
      .$if(earlierMax === hundredthsMax, (some) => some.where("rubric_version", "is not", null))
      .orderBy("submission_id")
      .orderBy("student_id")
      .execute();
    const looked = rows.map((row) => {
      const grade = scaled === null ? row : { ...row, ...scaledGrade(row, scaled) };
      const move: Move =
        row.rubric_version === null
          ? { outcome: "stays", ...givenPoints(grade) }
          : moveGrade(next.criteria, { choices: choicesOf(grade), ...givenPoints(grade) });
      const hasMoved = move.hundredths !== null && move.hundredths !== row.raw_hundredths;
      return { row, grade, move, outcome: hasMoved ? ("moves" as const) : move.outcome };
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
    const seen = (row: GradesTable) => (names.hidesNames ? withoutLateness(row) : row);
    const page = cutPage(
      slice,
      input.limit,
      ({ at }) => [at + 1],
      ({ row, grade, move, outcome }) => ({
        submissionId: row.submission_id,
        studentId: names.idOf(row.student_id),
        studentName: names.nameOf(row.student_id),
        outcome,
        pointsBefore: fromHundredths(seen(row).points_hundredths),
        points:
          move.hundredths === null
            ? null
            : fromHundredths(
                countedHundredths(
                  { ...seen(grade), raw_hundredths: move.hundredths },
                  seen(row).late_percent,
                ),
              ),
        isReleased: row.released_at !== null,
      }),
    );
    return {
      version: next.row.version,
      pointsMaxBefore: fromHundredths(earlierMax),
      pointsMax: fromHundredths(hundredthsMax),
      moves: changed.length - regrades,
      regrades,
      stays: rows.length - changed.length,
      releasedMoves: changed.filter(({ row, outcome }) => outcome === "moves" && row.released_at !== null)
        .length,
      ...page,
    };
  },
});
