/** What other slices may use from assignments. Everything else in this folder is private. */

export { assignmentsSeenBy } from "./assignment/seen-assignments.ts";
export { assignmentIdField } from "./schema.ts";
