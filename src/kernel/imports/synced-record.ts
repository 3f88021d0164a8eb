/** How a slice lets a school's information system keep its people, terms, courses or enrollments up to date. */
import type { Database } from "#engines/store/port.ts";
import type { Contributors } from "../contributions/point.ts";
import type { Step } from "../declare/step.ts";

/** `by` is who applies the import, as stored in rows. */
export type SyncStep = Omit<Step<never>, "tx"> & {
  readonly tx: Database;
  readonly by: string;
  readonly slices: Contributors;
};

/**
 * `Fields` are plain texts, so that one rule can compare them all. A change that isn't possible throws a `Refusal`
 * before it has written anything.
 */
export interface SyncedRecord<Fields> {
  /** The fields of those of `ids` that exist. At most 250. */
  load(database: Database, ids: readonly string[]): Promise<ReadonlyMap<string, Fields>>;
  /** The id of what is evidently the same, such as the person with this email address, or null. */
  match(database: Database, fields: Fields): Promise<string | null>;
  /** Returns the new id. */
  create(step: SyncStep, fields: Fields, options: { readonly byMail: boolean }): Promise<string>;
  update(step: SyncStep, id: string, fields: Fields): Promise<void>;
}
