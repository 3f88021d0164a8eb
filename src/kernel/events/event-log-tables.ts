/** The tables of the event log and of the jobs. */

import { integer, json, real, text } from "../declare/column.ts";
import { anyJsonObject } from "../declare/json-schemas.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";

export const eventLogTables = declareTables({
  event_log: table({
    columns: {
      position: integer,
      type: text,
      /** Only ids, no personal data. */
      data: json(anyJsonObject),
      at: integer,
    },
    key: ["position"],
    distributedBy: "position",
    personal: [],
  }),

  /** The positions of the subscribers that run once in the cluster. */
  subscriber_cursors: table({
    columns: { name: text, position: integer },
    key: ["name"],
    personal: [],
  }),

  jobs: table({
    columns: {
      id: text,
      name: text,
      input: json(anyJsonObject),
      state: text.as<"waiting" | "running" | "done" | "parked" | "cancelled">(),
      /** The number of attempts. */
      attempt: integer,
      /** Doesn't start before this. Moves with each failure. */
      due_at: integer,
      /** Who runs it, until when, and a number that blocks earlier workers. */
      worker: text.orNull,
      lease_until: integer.orNull,
      fence: integer,
      /** Why the last attempt failed. */
      reason: text.orNull,
      created_at: integer,
      finished_at: integer.orNull,
      /** Queues take turns in a lane. A course's id, or the job's name if it has no course. */
      queue: text,
      /** The latest progress. */
      fraction: real.orNull,
      sentence: text.orNull,
      /** How often the job's `save` was committed, over all attempts. */
      chunks_saved: integer.withDefault(0),
    },
    key: ["id"],
    indexes: { jobs_by_state: ["state", "due_at"], jobs_by_queue: ["state", "name", "queue", "due_at"] },
    personal: [],
  }),
});

export type EventLogTables = RowsOf<typeof eventLogTables>;
export type JobsTable = EventLogTables["jobs"];
