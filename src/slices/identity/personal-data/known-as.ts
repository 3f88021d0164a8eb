/**
 * Everything that identifies someone who is being erased: their accounts, including merged ones, with names and email
 * addresses, and what files said about them. Collected once before anything is deleted, because it would be impossible
 * later, and stored in the erasure's row.
 */
import { present } from "#base/assert.ts";
import { type ErasureDependencies, wordsOf } from "#kernel/person/person-erasure.ts";
import type { PersonWords } from "#kernel/person/person-words.ts";
import { lastAddressOf } from "../people/email-changes.ts";
import { displayNameOf } from "../people/names.ts";
import type { KnownAs } from "../stored-values.ts";
import type { PeopleTable, PersonErasuresTable } from "../tables.ts";

/** Collects everything that identifies the person. `accounts` are their own account, and any that were merged into it. */
export async function gatherKnownAs(
  dependencies: Omit<ErasureDependencies, "words" | "personIds">,
  { person_id, name, email }: Pick<PersonErasuresTable, "person_id" | "name" | "email">,
  accounts: readonly PeopleTable[],
): Promise<KnownAs> {
  const merged = accounts.filter(({ id }) => id !== person_id);
  const onRecord = accounts.flatMap(({ sort_name }) =>
    sort_name ? [sort_name, displayNameOf(sort_name)] : [],
  );
  const personIds = [present(person_id, "the erasure isn't done yet"), ...merged.map(({ id }) => id)];
  const addresses = [email ?? "", ...merged.map(lastAddressOf)];
  const names = [...new Set([name ?? "", ...merged.map((account) => account.name), ...onRecord])];
  const words = await wordsOf({ ...dependencies, personIds });
  const others = words.filter((word) => !addresses.includes(word) && !names.includes(word));
  return { personIds, addresses, names, others };
}

/** The words for finding rows whose whole value is one of the person's names or addresses. */
export function personWordsOf({ addresses, names, others }: KnownAs): PersonWords {
  return { addresses, others: [...names, ...others] };
}

/** The words to search for anywhere inside a text. Only includes what is certainly a name or an email address. */
export function wordsWithin({ addresses, names, others }: KnownAs): string[] {
  return [...addresses, ...names, ...others.filter((word) => word.includes("@"))];
}
