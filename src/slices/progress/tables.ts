/** The tables of the progress slice. Everything else is calculated from other slices. */
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { DecisionTopic } from "./dashboard/schema.ts";
import type { InterventionAction } from "./interventions/schema.ts";

/** When someone visited their home page. What came after the previous visit is new to them. */
export interface TodayVisitsTable {
  person_id: string;
  /** The end of the previous visit, or null. */
  since_at: number | null;
  seen_at: number;
}

/** Something that an instructor did to help. Its outcome is calculated, never stored. */
export interface InterventionsTable {
  id: string;
  course_id: string;
  action: InterventionAction;
  topic: DecisionTopic;
  /** The work, module or skill that the topic is about, or empty. */
  subject_id: string;
  /** Both are empty unless it's a message. */
  title: string;
  body: string;
  created_by: string;
  created_at: number;
}

export interface ProgressTables {
  today_visits: TodayVisitsTable;
  interventions: InterventionsTable;
  /** Who was contacted. Pinned practice is for the whole class, and has no rows here. */
  intervention_students: { intervention_id: string; student_id: string };
}

/** All tables, with the columns that contain personal data. */
export const progressTables: Readonly<Record<keyof ProgressTables, TableFacts>> = {
  today_visits: { personal: ["person_id", "since_at", "seen_at"] },
  interventions: { personal: ["title", "body", "created_by"] },
  intervention_students: { personal: ["student_id"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<ProgressTables>();
