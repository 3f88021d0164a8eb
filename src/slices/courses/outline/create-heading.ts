import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { outlineChanged } from "../events.ts";
import { isCourseStaff } from "../policy.ts";
import { CourseHeading, courseIdField, headingsMax, headingTitleField, publishedField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { headingOfRow } from "./outline.ts";

/** Adds a heading to the end of the outline. */
export const createHeading = operation({
  name: "courses.createHeading",
  summary: "Adds a heading for modules at the end of a course.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: headingTitleField,
    published: publishedField.default(true),
  }),
  output: CourseHeading,
  policy: isCourseStaff,
  refusals: { outline_full: "failed_precondition" },
  async handle({ input, actor, tx, now, newId, emit }) {
    const { courseId } = input;
    const { count, last } = await tx
      .selectFrom("course_headings")
      .select((each) => [
        each.fn.countAll<number>().as("count"),
        each.fn.max<number | null>("position").as("last"),
      ])
      .where("course_id", "=", courseId)
      .executeTakeFirstOrThrow();
    if (Number(count) >= headingsMax)
      throw new Refusal("outline_full", `A course can have at most ${headingsMax} headings.`);
    const row = {
      id: newId(),
      course_id: courseId,
      title: cleanLine(input.title),
      published: input.published,
      position: Number(last ?? 0) + 1,
      version: 1,
      updated_by: changedBy(actor),
      updated_at: now,
    } as const;
    await tx.insertInto("course_headings").values(row).execute();
    emit(outlineChanged, { courseId });
    return headingOfRow(row);
  },
});
