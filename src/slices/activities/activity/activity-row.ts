/** The policies and versions of a kind's rows, like `courseRow` for other rows. The trash is not found by anyone. */

import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { courseRowFrom } from "#slices/courses/api.ts";
import type { ActivityRow } from "../tables.ts";
import {
  activitiesIn,
  anyActivitiesById,
  insertActivity,
  joinActivities,
  removeActivity,
  saveActivity,
} from "./rows.ts";

type WithId = { readonly id: string; readonly course_id: string };

/** Declares the table of a kind. Its policies find the row together with its activity, and `update` saves both. */
export function activityRows<Tables>() {
  return <Table extends keyof Tables & string, IdField extends string>(options: {
    readonly table: Table;
    /** Its name in "This quiz doesn't exist". */
    readonly noun: string;
    /** The field of the input that has its id. */
    readonly idField: IdField;
  }) => {
    type Own = Tables[Table] & WithId;
    type Row = Tables[Table] & ActivityRow;
    const { table } = options;
    const select = (database: Database) =>
      tablesOf<Record<string, WithId>>(database).selectFrom<string>(table).selectAll();

    /** The rows among `ids`, oldest first. */
    async function byIds(database: Database, ids: readonly string[]): Promise<Row[]> {
      if (ids.length === 0) return [];
      const [rows, activities] = await Promise.all([
        select(database).where("id", "in", ids).orderBy("id").execute(),
        anyActivitiesById(database, ids),
      ]);
      return joinActivities(rows as Own[], activities);
    }

    return {
      ...courseRowFrom<Tables, Row, IdField>({
        ...options,
        load: async (database, id) => (await byIds(database, [id]))[0],
        partOf: (row) => row.parent_id,
      }),
      byIds,
      /** The rows of these courses by deadline, drafts included. */
      async inCourses(database: Database, courseIds: readonly string[]): Promise<Row[]> {
        if (courseIds.length === 0) return [];
        const rows = await select(database).where("course_id", "in", courseIds).execute();
        const own = new Map(rows.map((row) => [row.id, row as Own]));
        return (own.size === 0 ? [] : await activitiesIn(database, courseIds)).flatMap((activity) => {
          const row = own.get(activity.id);
          return row === undefined ? [] : [{ ...row, ...activity }];
        });
      },
      /** Stores a row from `newActivity`. */
      insert: (tx: Database, row: Row) => insertActivity(tx, row, table),
      /** Saves `changes` as the next version, and returns the new row. */
      update: (context: Parameters<typeof saveActivity>[0], row: Row, changes: Partial<Row>) =>
        saveActivity(context, row, changes, table),
      /** Deletes it for good. The caller deletes any work. */
      remove: (step: Parameters<typeof removeActivity>[0], row: WithId) => removeActivity(step, row, table),
    };
  };
}
