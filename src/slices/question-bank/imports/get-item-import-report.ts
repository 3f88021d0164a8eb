import { z } from "zod";
import { csvText } from "#kernel/csv/csv-text.ts";
import { TextFile } from "#kernel/files/text-file.ts";
import { importFields } from "#kernel/imports/importer.ts";
import { editsBankOfImport } from "../policy.ts";
import { operation } from "../tables.ts";
import { importIdField } from "./schema.ts";

/** Has a row for each question, and for each other part of the file that isn't imported. */
export const getItemImportReport = operation({
  name: "question-bank.getItemImportReport",
  summary: "Returns the report of an import of questions as CSV.",
  kind: "read",
  cost: "heavy",
  returns: "text",
  input: z.strictObject({ importId: importIdField }),
  output: TextFile,
  policy: editsBankOfImport,
  async handle({ found: { row }, db }) {
    const lines = await db
      .selectFrom("item_import_lines")
      .select(["place", "title", "outcome", "notes", "skipped"])
      .where("import_id", "=", row.id)
      .orderBy("position")
      .execute();
    const rows = [
      ["place", "question", "outcome", "details", "not added because"],
      ...lines.map((line) => [line.place, line.title, line.outcome, line.notes.join("\n"), line.skipped]),
      ...importFields(row).ignoredColumns.map((part) => ["", "", "ignored", part, ""]),
    ];
    const name = row.file_name.replace(/\.[^.]*$/, "").slice(0, 100);
    return {
      fileName: `${name} report.csv`,
      mediaType: "text/csv; charset=utf-8",
      text: csvText(rows, { bom: true }),
    };
  },
});
