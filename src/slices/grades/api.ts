/** What other slices may use from grades. Everything else in this folder is private. */
export { gradesOfStudent } from "./get-student-grades.ts";
export { addImportedColumn, removeWithColumn } from "./portable.ts";
