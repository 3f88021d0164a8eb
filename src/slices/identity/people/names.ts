/**
 * A person has a name to show and a name to sort by, which is the one in the school's records. Names and addresses get
 * keys, because engines sort and normalize text differently.
 */

import { cleanAddress, cleanLine, foldText } from "#base/folding.ts";
import type { Person } from "../schema.ts";
import type { PeopleTable } from "../tables.ts";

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
  // The comma sorts before the space, so that "Li, Wei" comes before "Li Chen, An".
  const start = [...foldText(name).replace(",", "\t")].slice(0, sortedCharactersMax).join("");
  return Buffer.from(start).toString("hex");
}

/** A comma before one of these doesn't mean "Last, First". */
const suffix = /^(?:[JS][rR]\.?|II|III|IV|Ph\.?D\.?|M\.D\.)$/;
/** What forms with two required fields hold for a person with one name. FNU is "first name unknown" on US visas. */
const placeholder = /^(?:[^\p{L}\p{N}]*|[FL]NU)$/u;
/** In these scripts the family name comes first, without a space. */
const familyFirst = /^[\p{scx=Han}\p{scx=Hangul}\p{scx=Hiragana}\p{scx=Katakana}]+$/u;

/**
 * The name to show for a name in the school's records: `Bello, Aisha` is `Aisha Bello`. Only a comma tells us which part
 * is the family name, so a name without one stays as it is (W3C, "Personal names around the world").
 */
export function displayNameOf(sortName: string): string {
  const parts = sortName
    .split(/[,，،]/u)
    .map((part) => part.trim())
    .filter((part) => !placeholder.test(part));
  const [family, ...given] = parts.filter((part) => !suffix.test(part));
  if (family === undefined) return sortName;
  const joined = [family, ...given].join("");
  const name = familyFirst.test(joined) ? joined : [...given, family].join(" ");
  return [name, ...parts.filter((part) => suffix.test(part))].join(", ");
}

/** The name to sort by, from the two fields of a file. Either may be empty. */
export const joinName = (given: string, family: string): string => [family, given].filter(Boolean).join(", ");

type Named = Pick<PeopleTable, "name" | "sort_name" | "email">;

/** The name in the school's records. */
export const sortNameOf = (row: Omit<Named, "email">): string => row.sort_name ?? row.name;

/** The name that the person has chosen to go by, or null. */
export function preferredNameOf({ name, sort_name }: Named): string | null {
  return sort_name == null || name === displayNameOf(sort_name) ? null : name;
}

/** Staff compare names with ID cards and class lists, so they get both: `Bobby (Robert Nguyen)`. Never show it to classmates. */
export function nameForStaff({ name, sortName }: Pick<Person, "name" | "sortName">): string {
  const official = displayNameOf(sortName);
  return name === sortName || name === official ? name : `${name} (${official})`;
}

export interface NameChange {
  readonly sortName?: string | undefined;
  /** Null goes back to the name in the records. */
  readonly preferredName?: string | null | undefined;
}

/** Every column that follows from a person's names, after a change. A preferred name outlasts changes to the records. */
export function nameColumns(row: Named, change: NameChange = {}) {
  const sortName = cleanLine(change.sortName ?? sortNameOf(row));
  const { preferredName = preferredNameOf(row) } = change;
  const name = preferredName ?? displayNameOf(sortName);
  return {
    name,
    sort_name: name === sortName && row.sort_name == null ? row.sort_name : sortName,
    name_key: nameKey(sortName),
    search_key: searchKey([...new Set([name, displayNameOf(sortName), sortName])].join(" "), row.email),
  };
}

/** These people in the order of lists: by the name to sort by, then by id. */
export function inOrderOfName(people: Iterable<Person>): { personId: string; name: string }[] {
  return [...people]
    .map(({ id, name, sortName }) => ({ id, name, key: `${nameKey(sortName)} ${id}` }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ id, name }) => ({ personId: id, name }));
}

/** The text that searches look in. */
export function searchKey(name: string, email: string): string {
  return `${foldText(name)} ${email}`;
}
