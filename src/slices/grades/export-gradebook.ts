import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { csvText } from "#kernel/csv/csv-text.ts";
import { TextFile } from "#kernel/files/text-file.ts";
import {
  courseIdField,
  sectionFilterField,
  sectionTexts,
  studentsByName,
  visibleStudents,
} from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { courseFile, csvFormatFields, decimalSigns, separators } from "./csv-format.ts";
import { loadBook, loadLines } from "./gradebook.ts";
import { lineOf, titleLine } from "./grades-csv.ts";
import { keepsGradebook } from "./policy.ts";
import { operation } from "./tables.ts";

const linesAtOnce = 200;

/**
 * Returns all students by name with all grades, as instructors see them, without anonymous assignments. Cells that start like a
 * formula are marked as text. The last column holds the values at the time of export, so that an import can tell
 * changes in the file from changes made here.
 */
export const exportGradebook = operation({
  name: "grades.exportGradebook",
  summary: "Exports a course's gradebook as CSV. You can edit the file and import it again.",
  kind: "read",
  cost: "heavy",
  returns: "text",
  input: z.strictObject({
    courseId: courseIdField,
    sectionId: sectionFilterField,
    ...csvFormatFields,
  }),
  output: TextFile,
  policy: keepsGradebook,
  async handle({ input, found, db, now, slices }) {
    const { courseId } = input;
    const decimal = decimalSigns[input.decimal];
    const book = await loadBook(db, courseId, slices);
    const columns = book.columns.filter(({ hidesNames }) => !hidesNames);
    const separator = separators[input.separator];
    const among = await visibleStudents(db, found, input.sectionId);
    const sections = await sectionTexts(db, courseId);
    const chunks = [
      csvText(
        [
          titleLine(columns, {
            hasSections: sections !== null,
            hasAbsences: book.scheme.absences !== undefined,
          }),
        ],
        { separator, bom: input.bom },
      ),
    ];
    let cursor: string | undefined;
    do {
      const page = await studentsByName(db, courseId, { among, cursor, limit: linesAtOnce });
      const studentIds = page.items.map(({ personId }) => personId);
      const people = await peopleByIds(db, studentIds);
      const lines = await loadLines(db, book, { studentIds, reader: "staff", now });
      const rows = page.items.flatMap(({ personId: studentId }) => {
        const line = lines.get(studentId);
        if (line === undefined) return [];
        const byColumn = new Map(line.cells.map((cell) => [cell.columnId, cell]));
        const cells = columns.map(({ columnId, curve }) => {
          const cell = byColumn.get(columnId);
          const points = cell?.points ?? null;
          return {
            columnId,
            hundredths: points === null ? null : Math.round(points * 100),
            excused: cell?.isExcused === true,
            ...(curve !== null && { curved: cell?.curvedPoints ?? null }),
          };
        });
        const { percent, letter, absences } = line.total;
        const { studentNumber, sortName = "", email = "" } = people.get(studentId) ?? {};
        const student = { studentId: studentNumber ?? "", name: sortName, email };
        const section = sections === null ? undefined : (sections.get(studentId) ?? "");
        return [
          lineOf(
            { ...student, section, cells, absenceDeduction: absences?.deduction, percent, letter },
            { decimal, exportedAt: exactTime(now) },
          ),
        ];
      });
      if (rows.length > 0) chunks.push(csvText(rows, { separator }));
      cursor = page.nextCursor ?? undefined;
    } while (cursor !== undefined);
    return courseFile(db, { courseId, contents: "grades", at: exactTime(now) }, chunks.join(""));
  },
});
