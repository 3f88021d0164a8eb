/** The rows of "Assign to". An activity without any is for everyone. */
import { flag, integer, text } from "#kernel/declare/column.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";

export const assignTables = declareTables({
  /** An activity of any slice that has assignees. It outlives them, so that losing the last doesn't open it to everyone. */
  assigned_activities: table({
    columns: {
      id: text,
      course_id: text,
      everyone_else: flag,
      /** For group work, whose members share their dates. */
      group_set_id: text.orNull,
    },
    assistantsMay: "do anything",
    key: ["id"],
    indexes: { assigned_activities_by_course: ["course_id"] },
    personal: [],
  }),

  /** A section or student that an activity is for. Where a date is null, the activity's applies. */
  assignees: table({
    columns: {
      id: text,
      course_id: text,
      activity_id: text,
      kind: text.as<"section" | "student">(),
      assignee_id: text,
      opens_at: integer.orNull,
      due_at: integer.orNull,
      closes_at: integer.orNull,
    },
    assistantsMay: "do anything",
    key: ["id"],
    unique: { assignees_by_activity: ["activity_id", "assignee_id"] },
    indexes: {
      assignees_by_course: ["course_id"],
      assignees_by_due_date: ["due_at"],
      assignees_by_closing: ["closes_at"],
    },
    personal: ["assignee_id"],
    person: { theirs: ["assignee_id"], shown: "Work assigned by name", inView: true },
  }),
});

export type AssignTables = RowsOf<typeof assignTables>;
export type AssigneesTable = AssignTables["assignees"];
