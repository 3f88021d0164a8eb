/** Who an activity is for, as forms and lists hold it. */
import type { ReadOutput } from "../../client/contract.ts";

export type AssignTo = ReadOutput<"courses.getAssignTo">;
export type Assignee = AssignTo["assignees"][number];
export type DateName = "opensAt" | "dueAt" | "closesAt";

export const noDates = { opensAt: null, dueAt: null, closesAt: null };
export const everyone: AssignTo = { everyoneElse: true, assignees: [] };
export const isEveryone = ({ everyoneElse, assignees }: AssignTo) => everyoneElse && assignees.length === 0;
