/** The tables of the event log and of the jobs. */
import type { Database, Migration } from "#engines/store/port.ts";
import { hasMigration } from "../declare/has-migration.ts";

export interface EventsTable {
  position: number;
  type: string;
  /** JSON with ids, no personal data. */
  data: string;
  at: number;
}

/** The positions of the subscribers that run once in the cluster. */
export interface SubscriberCursorsTable {
  name: string;
  position: number;
}

export interface JobsTable {
  id: string;
  name: string;
  /** JSON. */
  input: string;
  state: "waiting" | "running" | "done" | "parked" | "cancelled";
  /** The number of attempts. */
  attempt: number;
  /** Doesn't start before this. Moves with each failure. */
  due_at: number;
  /** Who runs it, until when, and a number that blocks earlier workers. */
  worker: string | null;
  lease_until: number | null;
  fence: number;
  /** Why the last attempt failed. */
  reason: string | null;
  /** Only written by version 0.1. A result can be large or personal, so it now only goes to `finish`. */
  result: string | null;
  created_at: number;
  finished_at: number | null;
  // The rest is missing until `hasJobQueues`.
  /** Queues take turns in a lane. A course's id, or the job's name if it has no course. */
  queue: string | undefined;
  /** The latest progress. */
  fraction: number | null | undefined;
  sentence: string | null | undefined;
  /** How often the job's `save` was committed, over all attempts. */
  chunks_saved: number | undefined;
}

export interface EventLogTables {
  event_log: EventsTable;
  subscriber_cursors: SubscriberCursorsTable;
  jobs: JobsTable;
}

export const eventLogMigrations: readonly Migration[] = [
  {
    name: "kernel/0004-event-log",
    up: (schema) => [
      schema
        .createTable("event_log")
        .addColumn("position", "integer", (column) => column.notNull().primaryKey())
        .addColumn("type", "text", (column) => column.notNull())
        .addColumn("data", "text", (column) => column.notNull())
        .addColumn("at", "integer", (column) => column.notNull()),
      schema
        .createTable("subscriber_cursors")
        .addColumn("name", "text", (column) => column.notNull().primaryKey())
        .addColumn("position", "integer", (column) => column.notNull()),
      schema
        .createTable("jobs")
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn("name", "text", (column) => column.notNull())
        .addColumn("input", "text", (column) => column.notNull())
        .addColumn("state", "text", (column) => column.notNull())
        .addColumn("attempt", "integer", (column) => column.notNull())
        .addColumn("due_at", "integer", (column) => column.notNull())
        .addColumn("worker", "text")
        .addColumn("lease_until", "integer")
        .addColumn("fence", "integer", (column) => column.notNull())
        .addColumn("reason", "text")
        .addColumn("result", "text")
        .addColumn("created_at", "integer", (column) => column.notNull())
        .addColumn("finished_at", "integer"),
      schema.createIndex("jobs_by_state").on("jobs").columns(["state", "due_at"]),
    ],
  },
];

export const jobQueuesMigration: Migration = {
  name: "kernel/0008-job-queues",
  up: (schema) => [
    schema.alterTable("jobs").addColumn("queue", "text", (column) => column.notNull().defaultTo("school")),
    schema.alterTable("jobs").addColumn("fraction", "real"),
    schema.alterTable("jobs").addColumn("sentence", "text"),
    schema.alterTable("jobs").addColumn("chunks_saved", "integer", (column) => column.notNull().defaultTo(0)),
    schema.createIndex("jobs_by_queue").on("jobs").columns(["state", "name", "queue", "due_at"]),
  ],
};

/** False while a cluster is upgraded from version 0.1. Jobs then start oldest first and show no progress. */
export const hasJobQueues = (database: Database) => hasMigration(database, jobQueuesMigration.name);
