/** The rows of "Assign to". An activity without any is for everyone. */
import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { hasMigration } from "#kernel/declare/has-migration.ts";
import { assignTo } from "../migrations/0014-assign-to.ts";

/** An activity of any slice that has assignees. It outlives them, so that losing the last doesn't open it to everyone. */
interface AssignedActivitiesTable {
  id: string;
  course_id: string;
  everyone_else: 0 | 1;
  /** For group work, whose members share their dates. */
  group_set_id: string | null;
}

/** A section or student that an activity is for. Where a date is null, the activity's applies. */
export interface AssigneesTable {
  id: string;
  course_id: string;
  activity_id: string;
  kind: "section" | "student";
  assignee_id: string;
  opens_at: number | null;
  due_at: number | null;
  closes_at: number | null;
}

/** What one change of sections, or a submission of their group, left a student with. */
interface KeptActivitiesTable {
  id: string;
  course_id: string;
  student_id: string;
  /** A JSON list of `KeptActivity`. One row has them all, so that moving a whole section fits in a command. */
  activities: string;
}

export const KeptActivity = z.object({
  id: z.string(),
  /** The assignees whose dates the student still has. */
  assigneeIds: z.array(z.string()).readonly(),
  /** They had started it, so their new sections give them no more time. */
  isStarted: z.literal(true).exactOptional(),
  /** When the change gave them the activity. 0 if they had it before. */
  since: z.number(),
});
export type KeptActivity = z.output<typeof KeptActivity>;

export interface AssignTables {
  assigned_activities: AssignedActivitiesTable;
  assignees: AssigneesTable;
  kept_activities: KeptActivitiesTable;
}

export const assignTables = {
  assigned_activities: { personal: [] },
  assignees: { personal: ["assignee_id"] },
  kept_activities: { personal: ["student_id", "activities"] },
};

/** False during an upgrade, until the tables exist. */
export const hasAssignTo = (database: Database) => hasMigration(database, assignTo.name);
