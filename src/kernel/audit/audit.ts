/**
 * The audit trail has one row for each command, also for refused ones: who, what, when, from where, and the outcome.
 * The row is written in the command's transaction, so one never exists without the other. Only autosaves can skip it.
 */

import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import type { Database } from "#engines/store/port.ts";
import { integer, json, text } from "../declare/column.ts";
import type { Origin } from "../declare/operation.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";
import type { NewEvent } from "../events/event-log.ts";

/** How long audit rows are kept: two school years. */
export const auditRetentionMs = 730 * dayMs;
const agentLengthMax = 200;

export const auditTables = declareTables({
  audit_entries: table({
    columns: {
      /** A UUIDv7, so the primary key is also in order of time. */
      id: text,
      at: integer,
      /** `person:<id>`, `system:<name>` or `anonymous`. */
      actor: text,
      operation: text,
      /** What it was about: `{"courseId":"…"}` (`subjectOf`). */
      subject: json(z.record(z.string(), z.string())),
      /** `done`, or the code of the refusal. */
      outcome: text,
      request_id: text,
      transport: text,
      address: text.orNull,
      agent: text.orNull,
    },
    key: ["id"],
    indexes: {
      audit_entries_by_actor: ["actor", "id"],
      audit_entries_by_operation: ["operation", "id"],
      audit_entries_by_outcome: ["outcome", "id"],
      audit_entries_by_transport: ["transport", "id"],
    },
    distributedBy: "id",
    personal: ["address", "agent"],
  }),

  /** The ids in the subjects of entries, to find entries about one person or thing. */
  audit_subjects: table({
    columns: { subject_id: text, entry_id: text },
    key: ["subject_id", "entry_id"],
    indexes: { audit_subjects_by_entry: ["entry_id"] },
    distributedBy: "entry_id",
    personal: [],
  }),
});

export type AuditTables = RowsOf<typeof auditTables>;
export type AuditEntriesTable = AuditTables["audit_entries"];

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
    subject: entry.subject,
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
  for (const { data } of events) named.push(...idsIn(data), ...accessIn(data));
  const subject: Record<string, string> = {};
  for (const [name, id] of named) if (Object.keys(subject).length < subjectIdsMax) subject[name] ??= id;
  return subject;
}

/** Who got access to which courses, for an event that names a `host`. */
function accessIn({ host, courseIds }: Readonly<Record<string, unknown>>): [string, string][] {
  if (typeof host !== "string" || !Array.isArray(courseIds)) return [];
  return [
    ["host", host],
    ...courseIds.map((id, at): [string, string] => [at === 0 ? "courseId" : `courseId${at + 1}`, String(id)]),
  ];
}

function idsIn(fields: Readonly<Record<string, unknown>>): [string, string][] {
  return Object.entries(fields).flatMap(([name, value]) =>
    name.endsWith("Id") && typeof value === "string" && value !== "" && value.length <= subjectIdLengthMax
      ? [[name, value] satisfies [string, string]]
      : [],
  );
}
