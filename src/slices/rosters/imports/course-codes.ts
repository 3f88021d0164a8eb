/** The sections of a course often share its code, which must be unique in a term. */
import { hash } from "node:crypto";
import { codeLengthMax, foldKey } from "#slices/courses/api.ts";
import { syncedOf } from "../external-ids.ts";
import type { ExternalIdsTable } from "../tables.ts";

const suffixLength = 8;
const keyOf = (code: string, term: string) => JSON.stringify([foldKey(code), foldKey(term)]);

/** Gives each class a code of its own, which it keeps whatever the order of the next file. */
export class CourseCodes {
  /** The external id of the class that has a code in a term. */
  readonly #owners = new Map<string, string>();

  /** Adds the classes of earlier rosters. */
  remember(rows: readonly ExternalIdsTable[]): void {
    for (const row of rows) {
      const { code = "", term = "" } = syncedOf(row) ?? {};
      this.#owners.set(keyOf(code, term), row.external_id);
    }
  }

  /** The `usual` code if it's free, or else one with a suffix. */
  take(externalId: string, usual: string, term: string): string {
    const withSuffix = (from: string) =>
      `${usual.slice(0, codeLengthMax - suffixLength - 1)}-${from.slice(-suffixLength)}`;
    const readable = [usual.slice(0, codeLengthMax), withSuffix(externalId)];
    const ownedBy = (owner?: string) =>
      readable.find((each) => this.#owners.get(keyOf(each, term)) === owner);
    // The last resort is a hash, because external ids can all have the same ending, such as the number of their school.
    const code = ownedBy(externalId) ?? ownedBy(undefined) ?? withSuffix(hash("sha256", externalId));
    this.#owners.set(keyOf(code, term), externalId);
    return code;
  }
}
