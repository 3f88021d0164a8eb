/** Searches the audit trail by actor, subject, command, time, transport and outcome. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Origin } from "../declare/operation.ts";
import { cutPage, decodeCursor } from "../declare/paging.ts";
import type { AuditEntriesTable, AuditEntry, AuditTables } from "./audit.ts";

export interface AuditFilter {
  /** `person:<id>`, `system:<name>` or `anonymous`. */
  readonly actor?: string | undefined;
  /** A person: what they did, and what was done about them. */
  readonly personId?: string | undefined;
  /** The id of a person or thing that the command was about. */
  readonly subjectId?: string | undefined;
  /** A command, `courses.createCourse`, or all commands of a slice, `courses`. */
  readonly operation?: string | undefined;
  /** Milliseconds UTC. `from` is included, `until` isn't. */
  readonly from?: number | undefined;
  readonly until?: number | undefined;
  readonly transport?: Origin["transport"] | undefined;
  /** `done`, `refused` for all refusals, or the code of one. */
  readonly outcome?: string | undefined;
}

export interface AuditPage extends AuditFilter {
  readonly limit: number;
  readonly cursor?: string | undefined;
}

/** A page of audit entries, newest first. */
export async function auditPage(
  database: Database,
  page: AuditPage,
): Promise<{ items: AuditEntry[]; nextCursor: string | null }> {
  const rows = await matching(database, page);
  return cutPage(rows, page.limit, (row) => [row.id], entryOf);
}

function matching(database: Database, page: AuditPage): Promise<AuditEntriesTable[]> {
  const { actor, personId, subjectId, operation, transport, outcome } = page;
  const from = page.from === undefined ? "" : firstIdAt(page.from);
  const ends = [
    ...(page.until === undefined ? [] : [firstIdAt(page.until)]),
    ...(page.cursor === undefined ? [] : [decodeCursor(page.cursor, ["text"])[0]]),
  ];
  const before = ends.toSorted()[0];
  let select = tablesOf<AuditTables>(database)
    .selectFrom("audit_entries")
    .selectAll()
    .where("id", ">=", from)
    .orderBy("id", "desc");
  if (before !== undefined) select = select.where("id", "<", before);
  if (actor !== undefined) select = select.where("actor", "=", actor);
  if (operation?.includes(".")) select = select.where("operation", "=", operation);
  else if (operation !== undefined)
    // "/" comes right after ".", so this covers all names of the slice.
    select = select.where("operation", ">", `${operation}.`).where("operation", "<", `${operation}/`);
  if (transport !== undefined) select = select.where("transport", "=", transport);
  if (outcome === "refused") select = select.where("outcome", "<>", "done");
  else if (outcome !== undefined) select = select.where("outcome", "=", outcome);
  if (personId !== undefined)
    select = select.where("id", "in", (eb) => {
      const done = eb
        .selectFrom("audit_entries as done")
        .select("done.id as entry_id")
        .where("done.actor", "=", `person:${personId}`)
        .where("done.id", ">=", from);
      const about = eb
        .selectFrom("audit_subjects")
        .select("entry_id")
        .where("subject_id", "=", personId)
        .where("entry_id", ">=", from);
      return done.union(about);
    });
  if (subjectId !== undefined)
    select = select.where("id", "in", (eb) => {
      const about = eb
        .selectFrom("audit_subjects")
        .select("entry_id")
        .where("subject_id", "=", subjectId)
        .where("entry_id", ">=", from);
      return before === undefined ? about : about.where("entry_id", "<", before);
    });
  return select.limit(page.limit + 1).execute();
}

/** Sorts before every id created at `at` or later, because ids start with their time. */
export function firstIdAt(at: number): string {
  const time = Math.max(0, at).toString(16).padStart(12, "0");
  return `${time.slice(0, 8)}-${time.slice(8)}`;
}

function entryOf(row: AuditEntriesTable): AuditEntry {
  return {
    id: row.id,
    at: row.at,
    actor: row.actor,
    operation: row.operation,
    subject: row.subject,
    outcome: row.outcome,
    requestId: row.request_id,
    origin: { transport: row.transport as Origin["transport"], address: row.address, agent: row.agent },
  };
}
