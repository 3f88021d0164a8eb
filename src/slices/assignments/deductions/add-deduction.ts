import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { isStaffOfActivity } from "#slices/activities/api.ts";
import { changedBy, nextVersion } from "#slices/courses/api.ts";
import {
  checkedDeduction,
  Deduction,
  deductionOf,
  deductionPointsField,
  deductionsMax,
  deductionsOf,
  deductionTitleField,
  insertDeduction,
  papersOf,
  partFields,
} from "#slices/grading/api.ts";
import { operation } from "../tables.ts";

/** Any grader can add one. It changes no grade until someone applies it. */
export const addDeduction = operation({
  name: "assignments.addDeduction",
  summary:
    "Adds a deduction, such as 2 points for a sign error, for all graders of an assignment or question.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({ ...partFields, title: deductionTitleField, points: deductionPointsField }),
  output: Deduction,
  policy: isStaffOfActivity,
  refusals: { too_many_deductions: "failed_precondition" },
  async handle({ input, found: { row: activity }, actor, tx, slices, now, newId }) {
    const part = { activity, partId: input.partId ?? "" };
    const { hundredthsMax } = await papersOf(tx, slices, part);
    const others = await deductionsOf(tx, part);
    if (others.length >= deductionsMax)
      throw new Refusal("too_many_deductions", `You can have up to ${deductionsMax} deductions here.`);
    const gap = others.findIndex(({ position }, at) => position !== at);
    const row = {
      id: newId(),
      course_id: activity.course_id,
      activity_id: activity.id,
      part_id: part.partId,
      position: gap < 0 ? others.length : gap,
      ...checkedDeduction(input, { others, hundredthsMax }),
      is_used: false,
      exact_share: null,
      ...nextVersion({ version: 0 }, changedBy(actor), now),
    };
    await insertDeduction(tx, row);
    return deductionOf(row);
  },
});
