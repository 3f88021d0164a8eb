/** The table of the talks slice. */
import type { Migration } from "#engines/store/port.ts";
import { operationFor } from "#kernel/declare/operation.ts";

export interface TalksTables {
  /** A talk that one student gives to the class. `points` is null until it's graded. */
  talks: {
    id: string;
    course_id: string;
    student_id: string;
    title: string;
    due_at: number;
    points: number | null;
    created_at: number;
  };
}

export const pointsMax = 10;
export const operation = operationFor<TalksTables>();

export const createTalks: Migration = {
  name: "talks/0001-talks",
  up: (schema) => [
    schema
      .createTable("talks")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("due_at", "integer", (column) => column.notNull())
      .addColumn("points", "integer")
      .addColumn("created_at", "integer", (column) => column.notNull()),
  ],
};
