/**
 * The audit trail has one row for each command, also for refused ones: who, what, when, from where, and the outcome.
 * The row is written in the command's transaction, so one never exists without the other. Only autosaves can skip it.
 */

import { dayMs } from "#base/time-units.ts";
import type { Database, Migration } from "#engines/store/port.ts";
import type { Origin } from "../declare/operation.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";
import type { NewEvent } from "../events/event-log.ts";

/** How long audit rows are kept: two school years. */
export const auditRetentionMs = 730 * dayMs;
const agentLengthMax = 200;

export interface AuditEntriesTable {
  /** A UUIDv7, so the primary key is also in order of time. */
  id: string;
  at: number;
  /** `person:<id>`, `system:<name>` or `anonymous`. */
  actor: string;
  operation: string;
  /** What it was about, as JSON: `{"courseId":"…"}` (`subjectOf`). */
  subject: string;
  /** `done`, or the code of the refusal. */
  outcome: string;
  request_id: string;
  transport: string;
  address: string | null;
  agent: string | null;
}

/** The ids in the subjects of entries, to find entries about one person or thing. */
export interface AuditSubjectsTable {
  subject_id: string;
  entry_id: string;
}

export interface AuditTables {
  audit_entries: AuditEntriesTable;
  audit_subjects: AuditSubjectsTable;
}

export interface AuditEntry {
  readonly id: string;
  readonly at: number;
  readonly actor: string;
  readonly operation: string;
  readonly subject: Readonly<Record<string, string>>;
  readonly outcome: string;
  readonly requestId: string;
  readonly origin: Origin;
}

export const auditMigrations: readonly Migration[] = [
  {
    name: "kernel/0002-audit",
    up: (schema) => [
      schema
        .createTable("audit_entries")
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn("at", "integer", (column) => column.notNull())
        .addColumn("actor", "text", (column) => column.notNull())
        .addColumn("operation", "text", (column) => column.notNull())
        .addColumn("subject", "text", (column) => column.notNull())
        .addColumn("outcome", "text", (column) => column.notNull())
        .addColumn("request_id", "text", (column) => column.notNull())
        .addColumn("transport", "text", (column) => column.notNull())
        .addColumn("address", "text")
        .addColumn("agent", "text"),
      schema.createIndex("audit_entries_by_actor").on("audit_entries").columns(["actor", "id"]),
    ],
  },
  {
    name: "kernel/0006-audit-search",
    up: (schema) => [
      schema
        .createTable("audit_subjects")
        .addColumn("subject_id", "text", (column) => column.notNull())
        .addColumn("entry_id", "text", (column) => column.notNull())
        .addPrimaryKeyConstraint("audit_subjects_key", ["subject_id", "entry_id"]),
      schema.createIndex("audit_subjects_by_entry").on("audit_subjects").column("entry_id"),
      schema.createIndex("audit_entries_by_operation").on("audit_entries").columns(["operation", "id"]),
      schema.createIndex("audit_entries_by_outcome").on("audit_entries").columns(["outcome", "id"]),
      schema.createIndex("audit_entries_by_transport").on("audit_entries").columns(["transport", "id"]),
    ],
  },
];

const insertSubject = prepared<AuditTables>()((db, p: Parameter<{ subject_id: string; entry_id: string }>) =>
  db.insertInto("audit_subjects").values({ subject_id: p("subject_id"), entry_id: p("entry_id") }),
);

const insert = prepared<AuditTables>()(
  (db, p: Parameter<{ [column in keyof AuditEntriesTable]: AuditEntriesTable[column] }>) =>
    db.insertInto("audit_entries").values({
      id: p("id"),
      at: p("at"),
      actor: p("actor"),
      operation: p("operation"),
      subject: p("subject"),
      outcome: p("outcome"),
      request_id: p("request_id"),
      transport: p("transport"),
      address: p("address"),
      agent: p("agent"),
    }),
);

/** Writes the audit row of a command. */
export async function audit(database: Database, entry: AuditEntry): Promise<void> {
  const inserting = insert(database, {
    id: entry.id,
    at: entry.at,
    actor: entry.actor,
    operation: entry.operation,
    subject: JSON.stringify(entry.subject),
    outcome: entry.outcome,
    request_id: entry.requestId,
    transport: entry.origin.transport,
    address: entry.origin.address,
    agent: entry.origin.agent?.slice(0, agentLengthMax) ?? null,
  });
  const subjectIds = [...new Set(Object.values(entry.subject))];
  await Promise.all([
    inserting,
    ...subjectIds.map((id) => insertSubject(database, { subject_id: id, entry_id: entry.id })),
  ]);
}

const subjectIdsMax = 20;
const subjectIdLengthMax = 64;

/**
 * What a command was about: the ids in its input, at the top level and one below, and those in its events, which know
 * whose work was graded or who was added. The first id under a name counts.
 */
export function subjectOf(
  input: Readonly<Record<string, unknown>>,
  events: readonly NewEvent[] = [],
): Record<string, string> {
  const named = idsIn(input);
  for (const value of Object.values(input))
    if (value !== null && typeof value === "object" && !Array.isArray(value))
      named.push(...idsIn(value as Readonly<Record<string, unknown>>));
  for (const { data } of events) named.push(...idsIn(data));
  const subject: Record<string, string> = {};
  for (const [name, id] of named) if (Object.keys(subject).length < subjectIdsMax) subject[name] ??= id;
  return subject;
}

function idsIn(fields: Readonly<Record<string, unknown>>): [string, string][] {
  return Object.entries(fields).flatMap(([name, value]) =>
    name.endsWith("Id") && typeof value === "string" && value !== "" && value.length <= subjectIdLengthMax
      ? [[name, value] satisfies [string, string]]
      : [],
  );
}
