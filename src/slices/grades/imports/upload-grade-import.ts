import { z } from "zod";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { requireTableFile } from "#kernel/imports/csv.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { keepsGradebook } from "../policy.ts";
import { operation } from "../tables.ts";
import { FileColumn, fileColumnsMax } from "./file-column.ts";
import { gradeImporter } from "./importer.ts";
import { GradeImport, gradeImportBytesMax } from "./schema.ts";

/** Takes an uploaded file and returns immediately, while a job reads it. No grade changes before `applyGradeImport`. */
export const uploadGradeImport = operation({
  name: "grades.uploadGradeImport",
  summary: "Uploads a CSV file of grades and prepares a preview of the changes, including conflicts.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({
    courseId: courseIdField,
    uploadId: uploadIdField,
    fileColumns: z
      .array(FileColumn)
      .max(fileColumnsMax)
      .optional()
      .meta({ description: "Columns that you match by hand. The others are matched by their titles." }),
  }),
  output: GradeImport,
  policy: keepsGradebook,
  refusals: fileRefusals,
  prepare: async (context) =>
    requireTableFile(uploadOf(context), { of: "grades", bytesMax: gradeImportBytesMax }),
  handle: (context) =>
    gradeImporter.upload(context, {
      course_id: context.input.courseId,
      exported_at: null,
      file_columns: context.input.fileColumns ?? null,
      cells_same: 0,
      chosen: 0,
      default_choice: null,
      applied_to: -1,
      applied: 0,
    }),
});
