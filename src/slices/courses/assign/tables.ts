/** The rows of "Assign to". An activity without any is for everyone. */
import { z } from "zod";
import { flag, integer, json, text } from "#kernel/declare/column.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";

export const KeptActivity = z.object({
  id: z.string(),
  /** The assignees whose dates the student still has. */
  assigneeIds: z.array(z.string()).readonly(),
  /** The student had already started the activity, so their new sections give them no more time. */
  isStarted: z.literal(true).exactOptional(),
  /** They may not have started it, so it's only missing if it's also for them without these assignees. */
  isOptional: z.literal(true).exactOptional(),
  /** It was overdue when the change took it away, so it's as overdue if they get it back. */
  wasOverdue: z.literal(true).exactOptional(),
  /** The entry only counts while the student is in this group. */
  groupId: z.string().exactOptional(),
  /** For anonymous work: the sections whose assistants see it until names are shown. The last such entry counts. */
  sectionIds: z.array(z.string()).readonly().exactOptional(),
  /** When the change gave them the activity. 0 if they had it before. */
  since: z.number(),
  /** For dates that a group had through a member who was erased or merged: the last millisecond in which it had them. */
  until: z.number().exactOptional(),
  /**
   * Only set by a merge of two accounts: since when the student's group has had the activity through them. The dates that groups
   * had through either account before the merge are kept by those groups.
   */
  groupSince: z.number().exactOptional(),
});
export type KeptActivity = z.output<typeof KeptActivity>;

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

  /** The activities and dates that a student keeps after one change of sections or groups. */
  kept_activities: table({
    columns: {
      /** While two accounts are being merged, an empty row has the id of the old account's enrollment (`unitePastInCourses`). */
      id: text,
      course_id: text,
      /** Or the id of a group that someone has left, whose submissions keep their dates. */
      student_id: text,
      /** One row has them all, so that moving a whole section fits in a command. */
      activities: json(z.array(KeptActivity).readonly()),
      /** When the change was made. Null if it counts for all of the past. */
      changed_at: integer.orNull,
      /** For a change of sections: the sections that the student was in until then. */
      section_ids_before: json(z.array(z.string()).readonly()).orNull,
    },
    assistantsMay: "do anything",
    key: ["id"],
    indexes: { kept_activities_by_course: ["course_id", "student_id"] },
    personal: ["student_id", "activities", "section_ids_before"],
    person: { theirs: ["student_id"], shown: "Work kept after changing sections", inView: true },
  }),
});

export type AssignTables = RowsOf<typeof assignTables>;
export type AssigneesTable = AssignTables["assignees"];
