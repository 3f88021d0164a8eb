/**
 * Idempotency records keep the answer of each command under the caller's key, in the command's own transaction. A client that
 * retries gets the first answer, and the work is done once.
 */
import { z } from "zod";
import { canonicalJson } from "#base/json.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import type { Database } from "#engines/store/port.ts";
import { integer, json, text } from "../declare/column.ts";
import { Refusal } from "../declare/errors.ts";
import { anyJson, FailureShape } from "../declare/json-schemas.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";

/** How long a retry gets the first answer. Then the idempotency record is deleted. */
export const idempotencyRetentionMs = 7 * dayMs;
export const idempotencyKeyLengthMax = 200;
/**
 * A key that a node created itself is only needed for seconds, while the command may be retried inside the server. Its
 * idempotency record is kept longer than that, and longer than clocks can differ, but not as long as those of clients.
 */
export const madeUpRetentionMs = 2 * hourMs;
const madeUpPrefix = "made up: ";

/** The result of a command: its output without secret fields, or the refusal. */
export const Outcome = z.union([z.object({ output: anyJson }), z.object({ refusal: FailureShape })]);
export type Outcome = z.output<typeof Outcome>;

export interface IdempotencyRecordName {
  readonly actor: string;
  readonly operation: string;
  readonly key: string;
}

export const idempotencyTables = declareTables({
  idempotency_records: table({
    columns: {
      actor: text,
      operation: text,
      key: text,
      /**
       * A keyed hash, because inputs can contain passwords. A plain hash would reveal them to anyone with a copy of the
       * database.
       */
      input_hash: text,
      /** Without secret fields. */
      outcome: json(Outcome),
      /** When it was saved. Earlier for keys that a node created, so that they are deleted sooner. */
      at: integer,
    },
    key: ["actor", "operation", "key"],
    indexes: { idempotency_records_by_time: ["at"] },
    personal: ["outcome"],
  }),
});

type IdempotencyTables = RowsOf<typeof idempotencyTables>;
export type IdempotencyRecordsTable = IdempotencyTables["idempotency_records"];

const find = prepared<IdempotencyTables>()(
  (db, p: Parameter<{ actor: string; operation: string; key: string }>) =>
    db
      .selectFrom("idempotency_records")
      .select(["input_hash", "outcome"])
      .where("actor", "=", p("actor"))
      .where("operation", "=", p("operation"))
      .where("key", "=", p("key")),
);

const insert = prepared<IdempotencyTables>()(
  (db, p: Parameter<{ [column in keyof IdempotencyRecordsTable]: IdempotencyRecordsTable[column] }>) =>
    db
      .insertInto("idempotency_records")
      .values({
        actor: p("actor"),
        operation: p("operation"),
        key: p("key"),
        input_hash: p("input_hash"),
        outcome: p("outcome"),
        at: p("at"),
      })
      .onConflict((conflict) => conflict.columns(["actor", "operation", "key"]).doNothing())
      .returning("at"),
);

/** A key for a command without one. `id` must be new. */
export function madeUpKey(id: string): string {
  return `${madeUpPrefix}${id}`;
}

/** The first answer under this name, or null. Refuses if the key was used with other input. */
export async function findIdempotencyRecord(
  database: Database,
  name: IdempotencyRecordName,
  inputHash: string,
): Promise<Outcome | null> {
  const [row] = await find(database, { ...name });
  if (row === undefined) return null;
  if (row.input_hash !== inputHash)
    throw new Refusal(
      "idempotency_key_reused",
      "An earlier try with different input has already arrived. Check its result before you send this again.",
      { kind: "conflict" },
    );
  return row.outcome;
}

class AlreadyAnswered extends Error {}

/** Saves the first answer under this name. Throws if there is one already. */
export async function keepIdempotencyRecord(
  database: Database,
  name: IdempotencyRecordName,
  inputHash: string,
  outcome: Outcome,
  now: number,
): Promise<void> {
  // Idempotency records are deleted by their time, so this one is dated back.
  const at = name.key.startsWith(madeUpPrefix) ? now - idempotencyRetentionMs + madeUpRetentionMs : now;
  const rows = await insert(database, {
    ...name,
    input_hash: inputHash,
    outcome,
    at,
  });
  if (rows.length === 0) throw new AlreadyAnswered("this idempotency key has an answer");
}

/** The text to hash: the input in canonical form. An uploaded file counts by its content, not by its upload. */
export function inputText(input: unknown, blobSha256: string | null): string {
  return `${canonicalJson(input)}${blobSha256 ?? ""}`;
}
