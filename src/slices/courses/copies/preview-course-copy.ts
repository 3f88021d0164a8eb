import { z } from "zod";
import { chosenOf } from "#contributions/course-setup.ts";
import { copiesCourse } from "../policy.ts";
import { CourseCopyPreview, copyFields, copyNotesMax, datesShownMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { datesOf, notesOf, planCopy } from "./copy-plan.ts";
import { shiftedBy, wholeWeeks } from "./shifted-dates.ts";

/** Counts what would be copied, and lists all current and new dates. */
export const previewCourseCopy = operation({
  name: "courses.previewCourseCopy",
  summary: "Previews a copy of a course: what it would contain, and its old and new dates.",
  kind: "read",
  input: z.strictObject(copyFields),
  output: CourseCopyPreview,
  policy: copiesCourse,
  async handle({ input, db, slices }) {
    const { courseId, keepWeekdays } = input;
    const choices = chosenOf(slices, input.choices);
    const shiftDays = keepWeekdays ? wholeWeeks(input.shiftDays) : input.shiftDays;
    const row = await db
      .selectFrom("courses")
      .selectAll()
      .where("id", "=", courseId)
      .executeTakeFirstOrThrow();
    const timeZone = row.time_zone;
    const plan = await planCopy(db, { slices, courseId, choices });
    const dates = datesOf(plan);
    return {
      timeZone,
      shiftDays,
      counts: choices.map((choice) => ({
        choice,
        items: plan.reduce(
          (sum, { part, rows }) => sum + (part.isItem && part.choice === choice ? rows.length : 0),
          0,
        ),
      })),
      dates: dates.slice(0, datesShownMax).map(({ title, field, at }) => ({
        title,
        field,
        at,
        newAt: shiftedBy(at, shiftDays, timeZone),
      })),
      datesTotal: dates.length,
      notes: notesOf(plan).slice(0, copyNotesMax),
    };
  },
});
