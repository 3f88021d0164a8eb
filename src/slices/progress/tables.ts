/** The tables of the progress slice. Everything else is calculated from other slices. */

import { integer, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { DecisionTopic } from "./dashboard/schema.ts";
import type { InterventionAction } from "./interventions/schema.ts";

export const progressTables = declareTables({
  /** When someone visited their home page. What came after the previous visit is new to them. */
  today_visits: table({
    columns: {
      person_id: text,
      /** The end of the previous visit, or null. */
      since_at: integer.orNull,
      seen_at: integer,
    },
    key: ["person_id"],
    personal: ["person_id", "since_at", "seen_at"],
    person: { theirs: ["person_id"], shown: "Visits to the home page", inView: false },
  }),

  /** Something that an instructor did to help. Its outcome is calculated, never stored. */
  interventions: table({
    columns: {
      id: text,
      course_id: text,
      action: text.as<InterventionAction>(),
      topic: text.as<DecisionTopic>(),
      /** The work, module or skill that the topic is about, or empty. */
      subject_id: text,
      /** Both are empty unless it's a message. */
      title: text,
      body: text,
      created_by: text,
      created_at: integer,
    },
    assistantsMay: "only remove their own",
    key: ["id"],
    indexes: { interventions_by_course: ["course_id", "id"] },
    personal: ["title", "body", "created_by"],
    person: { authored: ["created_by"], forStaff: ["topic", "subject_id"], inView: true },
  }),

  /** Who was contacted. Pinned practice is for the whole class, and has no rows here. */
  intervention_students: table({
    columns: { intervention_id: text, student_id: text },
    assistantsMay: "do anything",
    key: ["intervention_id", "student_id"],
    parent: { table: "interventions", column: "intervention_id" },
    indexes: { intervention_students_by_student: ["student_id"] },
    personal: ["student_id"],
    person: { theirs: ["student_id"], shown: { by: "contacts" }, inView: true },
  }),
});

export type ProgressTables = RowsOf<typeof progressTables>;
export type TodayVisitsTable = ProgressTables["today_visits"];
export type InterventionsTable = ProgressTables["interventions"];

/** Declares an operation with these tables. */
export const operation = operationFor<ProgressTables>();
