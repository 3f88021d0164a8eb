/** The rows of external ids, and the records that they name. */
import type { Kysely } from "kysely";
import type { Step } from "#kernel/declare/step.ts";
import type { SyncedRecord } from "#kernel/imports/synced-record.ts";
import { syncedCourses, syncedEnrollments, syncedTerms } from "#slices/courses/api.ts";
import { syncedPeople } from "#slices/identity/api.ts";
import type { Kind } from "./schema.ts";
import type { Fields } from "./stored-values.ts";
import type { ExternalIdsTable, RostersTables } from "./tables.ts";

export const records: Readonly<Record<Kind, SyncedRecord<Fields>>> = {
  person: syncedPeople,
  term: syncedTerms,
  course: syncedCourses,
  enrollment: syncedEnrollments,
};

/** A person's id is only in `person_id`, which follows when accounts are merged. */
export const idColumn = (kind: Kind) => (kind === "person" ? "person_id" : "record_id");
export const recordIdOf = (row: ExternalIdsTable): string => row[idColumn(row.kind)] ?? "";

/** What the last roster said about the record. Null if none has had it. */
export const syncedOf = (row: ExternalIdsTable | undefined): Fields | null => row?.synced ?? null;

export const selectExternalIds = (db: Kysely<RostersTables>, kind: Kind) =>
  db.selectFrom("external_ids").selectAll().where("kind", "=", kind);

/** The fields of the records with these ids. */
export async function loadRecords(db: Kysely<RostersTables>, kind: Kind, ids: readonly string[]) {
  return ids.length === 0 ? new Map<string, Fields>() : records[kind].load(db, ids);
}

/** Gives a record this external id, which anything else that had it loses. */
export async function saveExternalId(
  { tx, newId }: Step<RostersTables>,
  record: { readonly kind: Kind; readonly id: string; readonly fields: Fields },
  { externalId, synced }: { readonly externalId: string; readonly synced: Fields | null },
): Promise<void> {
  const { kind, id, fields } = record;
  const columns = {
    record_id: kind === "person" ? null : id,
    person_id: kind === "person" ? id : (fields.personId ?? null),
    course_id: kind === "course" ? id : (fields.courseId ?? null),
    synced,
  };
  await tx
    .insertInto("external_ids")
    .values({ id: newId(), kind, external_id: externalId, ...columns })
    .onConflict((conflict) => conflict.columns(["kind", "external_id"]).doUpdateSet(columns))
    .execute();
}

/** Takes away a record's external ids, except this one. */
export async function dropOtherIds(tx: Kysely<RostersTables>, kind: Kind, id: string, except: string | null) {
  const all = tx.deleteFrom("external_ids").where("kind", "=", kind).where(idColumn(kind), "=", id);
  await (except === null ? all : all.where("external_id", "!=", except)).execute();
}
