import { z } from "zod";
import { TextFile } from "#kernel/files/text-file.ts";
import { type ReportColumns, reportChunk, reportLinesMax } from "#kernel/imports/csv.ts";
import { idField } from "#slices/courses/api.ts";
import { keepsGradebookOfImport } from "../policy.ts";
import { operation } from "../tables.ts";
import { gradeImporter, importCellsOf } from "./importer.ts";
import type { GradeImportCell } from "./schema.ts";

/** Leaves out unchanged cells. */
export const getGradeImportReport = operation({
  name: "grades.getGradeImportReport",
  summary: "Returns the report of an import of grades as CSV: every cell that differed from the gradebook.",
  kind: "read",
  cost: "heavy",
  returns: "text",
  input: z.strictObject({ importId: idField("the import") }),
  output: TextFile,
  policy: keepsGradebookOfImport,
  async handle({ input, found, db }) {
    const { file_name, default_choice } = found.row;
    const columns: ReportColumns<GradeImportCell> = {
      line: (cell) => cell.line,
      student: (cell) => cell.student.name,
      column: (cell) => cell.columnTitle,
      outcome: (cell) => cell.outcome,
      "in the file": (cell) => cell.fileText,
      "here before": (cell) => (cell.hereExcused ? "EX" : cell.herePoints),
      by: (cell) => cell.hereBy,
      chosen: (cell) => (cell.outcome === "conflict" ? (cell.choice ?? default_choice) : null),
      reason: (cell) => cell.reason,
      "not set because": (cell) => cell.skipped,
    };
    const chunks = ["\uFEFF"];
    let cursor: string | undefined;
    do {
      const page = await gradeImporter.lines(db, { ...input, cursor, limit: reportLinesMax });
      chunks.push(reportChunk({ ...page, items: await importCellsOf(db, page.items) }, cursor, columns).csv);
      cursor = page.nextCursor ?? undefined;
    } while (cursor !== undefined);
    const name = file_name.replace(/\.[^.]*$/, "").slice(0, 100);
    return { fileName: `${name} report.csv`, mediaType: "text/csv; charset=utf-8", text: chunks.join("") };
  },
});
