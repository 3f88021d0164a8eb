/** Who may see and change the files of an assignment's description. */
import { allow, both, denyNotFound } from "#kernel/declare/policy.ts";
import { idField, teaches } from "#slices/courses/api.ts";
import { asAssignedTo, visibilityOfRow } from "../assignment/seen-assignments.ts";
import { assignmentRows, mayChangeAssignment, maySeeAssignment } from "../policy.ts";

export const attachmentIdField = idField("the description's file");

const attachmentRows = assignmentRows.child({
  table: "assignment_attachments",
  noun: "file",
  idField: "attachmentId",
  parentId: (row) => row.assignment_id,
});

/** Instructors of the course. */
export const isStaffOfAttachment = attachmentRows.policy("teaches the course of the description", (found) =>
  mayChangeAssignment({ ...found, row: found.parent }),
);

/** Anyone who sees the assignment, once it is open. Only instructors can see removed files. */
export const seesAttachment = attachmentRows.policy(
  "can see the assignment once it is open, or teaches its course",
  async (found, question) => {
    const { row, parent, access } = found;
    const seen = maySeeAssignment({ ...found, row: parent });
    if (!seen.allowed || teaches(access)) return seen;
    const asOwn = await asAssignedTo(question, found);
    const isWhole = visibilityOfRow(access, asOwn(parent), question.now) === "everything";
    return both(seen, isWhole && row.removed_at === null ? allow : denyNotFound("file"));
  },
);
