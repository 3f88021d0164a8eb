import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { BegunView, beginCoursePreview, viewRefusals } from "#slices/identity/api.ts";
import { isCourseStaff } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/**
 * Shows the course, even a draft, as a new student without work or groups sees it. Lasts 30 minutes or until `endView`.
 * You can't change anything, and no student's account is affected.
 */
export const previewAsStudent = operation({
  name: "courses.previewAsStudent",
  summary: "Lets you view your course as a new student. Nothing can be changed.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: BegunView,
  policy: isCourseStaff,
  refusals: viewRefusals,
  async handle({ input, actor, tx, now }) {
    const { courseId } = input;
    return { until: await beginCoursePreview(tx, personOf(actor), { courseId, now }) };
  },
});
