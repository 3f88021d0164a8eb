/** What other slices may use from assignments. Everything else in this folder is private. */
export { assignmentIdField } from "./schema.ts";
export { assignmentsSeenBy } from "./seen-assignments.ts";
