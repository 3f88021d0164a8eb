import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { applyRefusals } from "#kernel/imports/importer.ts";
import { isStaffOfImport } from "../policy.ts";
import { CourseImport, importIdField, previewMsMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { courseImporter, importHistory, requireNoneRunning } from "./importer.ts";

/** Starts a job that adds the items. It finishes even if nodes fail, and adds each item once. */
export const applyCourseImport = operation({
  name: "course-import.applyCourseImport",
  summary: "Adds the exact and degraded items of an import to the course, except those that it already has.",
  kind: "command",
  input: z.strictObject({
    importId: importIdField,
    asDrafts: z
      .boolean()
      .default(false)
      .meta({ description: "Publishes nothing. Otherwise, what was published in the original is." }),
    withoutDates: z
      .boolean()
      .default(false)
      .meta({ description: "Leaves out the dates of assignments and quizzes." }),
  }),
  output: CourseImport,
  policy: isStaffOfImport,
  refusals: { ...applyRefusals, preview_outdated: "failed_precondition" },
  handle: (context) =>
    courseImporter.apply(context, async (row) => {
      const { tx, now, input } = context;
      await requireNoneRunning(tx, row.course_id);
      if (now > row.made_at + previewMsMax || row.history !== (await importHistory(tx, row.course_id)))
        throw new Refusal(
          "preview_outdated",
          "This preview is too old, or another import has changed the course since. Upload the file again.",
        );
      return { as_drafts: input.asDrafts, without_dates: input.withoutDates };
    }),
});
