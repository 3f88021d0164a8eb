import { z } from "zod";
import { csvText } from "#kernel/csv/csv-text.ts";
import { TextFile } from "#kernel/files/text-file.ts";
import { courseIdField, managesCourse, sectionTexts } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { courseFile, csvFormatFields, decimalSigns, separators } from "../csv-format.ts";
import { numberText, titles } from "../grades-csv.ts";
import { operation } from "../tables.ts";
import { gradeIn } from "./overrides.ts";
import { gradesInRecord, recordIdField, requireRecord } from "./records.ts";

/** The file has the grades as they were finalized, whatever has changed since, with the students' current names and IDs. */
export const exportFinalGrades = operation({
  name: "grades.exportFinalGrades",
  summary: "Exports a course's final grades as CSV, for the registrar.",
  kind: "read",
  cost: "heavy",
  returns: "text",
  input: z.strictObject({ courseId: courseIdField, recordId: recordIdField, ...csvFormatFields }),
  output: TextFile,
  policy: managesCourse,
  async handle({ input, db }) {
    const { courseId, bom } = input;
    const record = await requireRecord(db, input);
    const grades = await gradesInRecord(db, record.id).execute();
    const people = await peopleByIds(
      db,
      grades.map((row) => row.student_id),
    );
    const sections = await sectionTexts(db, courseId);
    const lines = grades
      .map((row) => ({
        ...people.get(row.student_id),
        ...gradeIn(row),
        section: sections?.get(row.student_id),
      }))
      .sort((one, other) => (one.sortName ?? "").localeCompare(other.sortName ?? "", "en"))
      .map(({ studentNumber, sortName = "", email = "", section = "", percent, letter }) => [
        ...[studentNumber ?? "", sortName, email, section],
        ...[numberText(percent, decimalSigns[input.decimal]), letter ?? ""],
      ]);
    const head = [titles.id, titles.name, titles.email, titles.section, titles.total, "Final grade"];
    const text = csvText([head, ...lines], { separator: separators[input.separator], bom });
    return courseFile(db, { courseId, contents: "final grades", at: record.made_at }, text);
  },
});
