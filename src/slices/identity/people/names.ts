/** Makes names and email addresses comparable, because engines sort and normalize text differently. */

import { cleanAddress, foldText } from "#base/folding.ts";

/** Only these characters of a name are used for sorting. After that, the id decides. */
const sortedCharactersMax = 60;

/**
 * The form in which email addresses are stored and found, so that two spellings of a mailbox don't become two accounts.
 */
export function foldEmail(email: string): string {
  return cleanAddress(email).toLowerCase();
}

/**
 * The sort key of lists: the UTF-8 of the normalized name in hexadecimal. Digits come before `a` to `f` in every
 * collation, so both engines sort the same, whatever language the database uses.
 */
export function nameKey(name: string): string {
  const start = [...foldText(name)].slice(0, sortedCharactersMax).join("");
  return Buffer.from(start).toString("hex");
}

/** These people in the order of lists: by name, then by id. */
export function inOrderOfName<Named extends { readonly personId: string; readonly name: string }>(
  people: readonly Named[],
): Named[] {
  return people
    .map((person) => ({ person, key: nameKey(person.name) }))
    .sort((a, b) =>
      a.key === b.key ? (a.person.personId < b.person.personId ? -1 : 1) : a.key < b.key ? -1 : 1,
    )
    .map(({ person }) => person);
}

/** The text that searches look in. */
export function searchKey(name: string, email: string): string {
  return `${foldText(name)} ${email}`;
}
