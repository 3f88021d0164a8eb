import { z } from "zod";
import { reportChunk, reportLinesMax } from "#kernel/imports/csv.ts";
import { managesCourseOfImport } from "../members/member-policy.ts";
import { operation } from "../tables.ts";
import { memberImporter } from "./importer.ts";
import { memberImportIdField, memberImportOutcomeField } from "./schema.ts";

/** Returns the report of an import as chunks of one CSV file: all rows, or only people without an account. */
export const getMemberImportReport = operation({
  name: "courses.getRosterReport",
  summary: "Returns the report of an import of course members as CSV, 2,000 lines at a time.",
  kind: "read",
  input: z.strictObject({
    importId: memberImportIdField,
    outcome: memberImportOutcomeField.optional(),
    cursor: z.string().max(200).optional(),
  }),
  output: z.object({ csv: z.string(), nextCursor: z.string().nullable() }).meta({ id: "RosterReport" }),
  policy: managesCourseOfImport,
  async handle({ input, db }) {
    const page = await memberImporter.lines(db, { ...input, limit: reportLinesMax });
    return reportChunk(page, input.cursor, {
      line: (row) => row.line,
      outcome: (row) => row.outcome,
      name: (row) => row.name,
      email: (row) => row.email,
      "student ID": (row) => row.student_number ?? null,
      section: (row) => row.sections ?? null,
      role: (row) => row.role,
      group: (row) => row.group_name,
      reason: (row) => row.reason,
      "not applied because": (row) => row.skipped,
    });
  },
});
