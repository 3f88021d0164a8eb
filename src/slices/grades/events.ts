/** Events about gradebooks. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

export const schemeUpdated = eventType<{ courseId: string }>("grading_scheme.updated");
type ColumnFacts = { columnId: string; courseId: string };
export const columnAdded = eventType<ColumnFacts>("grade_column.added");
export const columnUpdated = eventType<ColumnFacts>("grade_column.updated");
export const columnRemoved = eventType<ColumnFacts>("grade_column.removed");
/** A grade was set, cleared or excused in the gradebook. */
export const cellChanged = eventType<ColumnFacts & { studentId: string }>("grade_cell.changed");

/** An instructor set a student's course grade, or removed that. */
export const totalOverridden = eventType<{ courseId: string; studentId: string }>("grade_total.overridden");
