import { z } from "zod";
import { cutPage, decodeCursor, pageFields } from "#kernel/declare/paging.ts";
import { fromHundredths } from "../grading/points.ts";
import { nameView } from "../grading/pseudonyms.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { outdatedDeductions } from "./late-deductions.ts";

const LateDeductionChange = z
  .object({
    submissionId: z.string(),
    studentId: z.string(),
    studentName: z.string(),
    latePercentBefore: z.int(),
    latePercent: z.int().meta({ description: "The deduction by the current dates and late policy." }),
    pointsBefore: z.number(),
    points: z.number(),
    isReleased: z.boolean().meta({ description: "Whether the student can already see the grade." }),
  })
  .meta({ id: "LateDeductionChange" });

/** Lists grades with an outdated late deduction, because dates or the late policy changed after grading. */
export const previewLateDeductions = operation({
  name: "assignments.previewLateDeductions",
  summary: "Previews which grades would change if late deductions were recalculated with the current dates.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField, ...pageFields }),
  output: z
    .object({
      version: z.int().meta({
        description: "The version of the assignment used for this preview. Send it when you recalculate.",
      }),
      changes: z
        .int()
        .meta({ description: "The number of grades that would change. 0 while names are hidden." }),
      releasedChanges: z.int().meta({ description: "How many of these grades students can already see." }),
      items: z.array(LateDeductionChange),
      nextCursor: z.string().nullable(),
    })
    .meta({ id: "LateDeductionsPreview" }),
  policy: isStaffOfAssignment,
  async handle({ input, found: { row: assignment }, db }) {
    const outdated = await outdatedDeductions(db, assignment);
    const from = input.cursor === undefined ? 0 : decodeCursor(input.cursor, ["integer"])[0];
    const slice = outdated
      .slice(from, from + input.limit + 1)
      .map((each, at) => ({ ...each, at: from + at }));
    const names = await nameView(
      db,
      assignment.id,
      slice.map(({ grade }) => grade.student_id),
    );
    return {
      version: assignment.version,
      changes: outdated.length,
      releasedChanges: outdated.filter(({ grade }) => grade.released_at !== null).length,
      ...cutPage(
        slice,
        input.limit,
        ({ at }) => [at + 1],
        ({ grade, percent, hundredths }) => ({
          submissionId: grade.submission_id,
          studentId: names.idOf(grade.student_id),
          studentName: names.nameOf(grade.student_id),
          latePercentBefore: grade.late_percent,
          latePercent: percent,
          pointsBefore: fromHundredths(grade.points_hundredths),
          points: fromHundredths(hundredths),
          isReleased: grade.released_at !== null,
        }),
      ),
    };
  },
});
