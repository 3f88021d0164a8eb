/**
 * Everything that identifies someone who is being erased: their accounts, including merged ones, with names and email
 * addresses, and what files said about them. Collected once before anything is deleted, because it would be impossible
 * later, and stored in the erasure's row.
 */
import { type ErasureParts, wordsOf } from "#kernel/person/person-erasure.ts";
import type { PersonWords } from "#kernel/person/person-words.ts";
import type { PeopleTable, PersonErasuresTable } from "../tables.ts";

export interface KnownAs {
  readonly personIds: readonly string[];
  /** The email addresses of their accounts. No one else has them. */
  readonly addresses: readonly string[];
  /** The names of their accounts. */
  readonly names: readonly string[];
  /** What else their rows say: former addresses, and names as in files. */
  readonly others: readonly string[];
}

/** Collects it. `merged` are the accounts that were merged into theirs. */
export async function gatherKnownAs(
  parts: Omit<ErasureParts, "words" | "personIds">,
  { person_id, name, email }: Pick<PersonErasuresTable, "person_id" | "name" | "email">,
  merged: readonly Pick<PeopleTable, "id" | "name" | "email">[],
): Promise<KnownAs> {
  const personIds = [person_id ?? "", ...merged.map(({ id }) => id)];
  const addresses = [email ?? "", ...merged.map((account) => account.email)];
  const names = [...new Set([name ?? "", ...merged.map((account) => account.name)])];
  const words = await wordsOf({ ...parts, personIds });
  const others = words.filter((word) => !addresses.includes(word) && !names.includes(word));
  return { personIds, addresses, names, others };
}

export function knownAsOf(row: Pick<PersonErasuresTable, "known_as">): KnownAs | null {
  return row.known_as === null ? null : (JSON.parse(row.known_as) as KnownAs);
}

/** For rows that contain nothing but one of these. */
export function personWordsOf({ addresses, names, others }: KnownAs): PersonWords {
  return { addresses, others: [...names, ...others] };
}

/** For texts that may contain them anywhere. Only what is certainly a name or an email address. */
export function wordsWithin({ addresses, names, others }: KnownAs): string[] {
  return [...addresses, ...names, ...others.filter((word) => word.includes("@"))];
}
