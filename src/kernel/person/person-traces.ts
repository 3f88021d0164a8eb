/**
 * What the kernel itself has about a person: answers to commands, their origins, queued jobs and events. Their ids stay
 * only in the audit trail.
 */

import { batchesOf } from "#base/batches.ts";
import { type JsonObject, replacedInJson } from "#base/json.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { AuditEntriesTable } from "../audit/audit.ts";
import type { IdempotencyRecordsTable, Outcome } from "../audit/idempotency-records.ts";
import { erasedPersonId } from "../declare/person-life.ts";
import type { EventLogTables } from "../events/event-log-tables.ts";
import { isBehind, isRow, type Key, keyOf, type Read } from "./person-rows.ts";
import { mentionsOneOf } from "./person-words.ts";

type Tables = EventLogTables & {
  idempotency_records: IdempotencyRecordsTable;
  audit_entries: AuditEntriesTable;
};

export interface Traces {
  /** The account, and accounts that were merged into it. */
  readonly personIds: readonly string[];
  /** Their names and addresses, which answers to others can contain. */
  readonly words: readonly string[];
}

export interface TraceDependencies extends Traces {
  readonly read: Read;
  readonly write: (work: (database: Database) => Promise<void>) => Promise<void>;
}

/** The number of rows to check and change together. */
const perLook = 1_000;
const perStep = 100;

/** The answer to a retry if the original answer was about an erased person. Nothing is done again. */
const answerErased: Outcome = {
  refusal: {
    kind: "failed_precondition",
    code: "answer_erased",
    message: "This was already done. The result was about someone whose data has since been erased.",
    problems: [],
    retryAfterMs: null,
  },
};

/** Removes what the kernel's tables have about a person. Returns the number of rows. Safe to repeat. */
export async function eraseTraces(dependencies: TraceDependencies): Promise<number> {
  const { personIds } = dependencies;
  const mentions = mentionsOneOf(dependencies.words);
  const names = (value: unknown) =>
    personIds.some((id) => JSON.stringify(value ?? null).includes(id)) || mentions(value);
  const actors = new Set(personIds.map((id) => `person:${id}`));
  const isTheirs = (row: AnyRow) => actors.has(String(row.actor));
  const replaced = (text: string) =>
    personIds.reduce((rest, id) => rest.replaceAll(id, erasedPersonId), text);

  const records = await forEach(dependencies, {
    table: "idempotency_records",
    key: ["actor", "operation", "key"],
    wanted: (row) => isTheirs(row) || names(row.outcome),
    change: async (database, row, key) => {
      const db = tablesOf<Tables>(database);
      if (isTheirs(row))
        await db.deleteFrom("idempotency_records").where(isRow(keys.idempotency_records, key)).execute();
      else
        await db
          .updateTable("idempotency_records")
          .set({ outcome: answerErased })
          .where(isRow(keys.idempotency_records, key))
          .execute();
    },
  });
  const audited = await forEach(dependencies, {
    table: "audit_entries",
    key: ["id"],
    wanted: (row) => isTheirs(row) && (row.address !== null || row.agent !== null),
    change: async (database, _row, [id]) => {
      await tablesOf<Tables>(database)
        .updateTable("audit_entries")
        .set({ address: null, agent: null })
        .where("id", "=", String(id))
        .execute();
    },
  });
  const jobs = await forEach(dependencies, {
    table: "jobs",
    key: ["id"],
    wanted: (row) => names(row.input) || names(row.reason),
    change: async (database, row, [id]) => {
      await tablesOf<Tables>(database)
        .updateTable("jobs")
        .set({
          input: replacedInJson(row.input as JsonObject, replaced),
          reason: names(row.reason) ? null : (row.reason as string | null),
        })
        .where("id", "=", String(id))
        .execute();
    },
  });
  const events = await forEach(dependencies, {
    table: "event_log",
    key: ["position"],
    wanted: (row) => personIds.some((id) => JSON.stringify(row.data).includes(id)),
    change: async (database, row, [position]) => {
      await tablesOf<Tables>(database)
        .updateTable("event_log")
        .set({ data: replacedInJson(row.data as JsonObject, replaced) })
        .where("position", "=", Number(position))
        .execute();
    },
  });
  return records + audited + jobs + events;
}

const keys = { idempotency_records: ["actor", "operation", "key"] } as const;

type AnyRow = Record<string, unknown>;

/** Goes through a table by its key and changes matching rows, a few at a time. */
async function forEach(
  { read, write }: TraceDependencies,
  {
    table,
    key,
    wanted,
    change,
  }: {
    readonly table: keyof Tables;
    readonly key: readonly string[];
    readonly wanted: (row: AnyRow) => boolean;
    readonly change: (database: Database, row: AnyRow, key: Key) => Promise<void>;
  },
): Promise<number> {
  let changed = 0;
  let after: Key | null = null;
  for (;;) {
    const from: Key | null = after;
    const rows: AnyRow[] = await read((database) => {
      let select = tablesOf<Record<string, AnyRow>>(database).selectFrom(table).selectAll().limit(perLook);
      for (const column of key) select = select.orderBy(column);
      if (from !== null) select = select.where(isBehind(key, from));
      return select.execute();
    });
    const found = rows.filter(wanted);
    for (const batch of batchesOf(found, perStep))
      await write(async (database) => {
        for (const row of batch) await change(database, row, keyOf(key, row));
      });
    changed += found.length;
    const last = rows.at(-1);
    if (last === undefined || rows.length < perLook) return changed;
    after = keyOf(key, last);
  }
}
