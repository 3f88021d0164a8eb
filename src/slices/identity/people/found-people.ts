/** Sorts and searches people for lists of other slices, which only know ids. */

import { sql } from "kysely";
import { batchesOf } from "#base/batches.ts";
import { foldText } from "#base/folding.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Person } from "../schema.ts";
import type { IdentityTables, PeopleTable } from "../tables.ts";
import { foldEmail } from "./names.ts";
import { peopleWhere, withRoles } from "./people.ts";

/** Ids per query. */
const idsPerQuery = 500;

export interface PeoplePageOptions {
  /** Part of a name or email address. */
  readonly search?: string | undefined;
  /** Whether the account is active. */
  readonly active?: boolean | undefined;
  readonly after: { readonly nameKey: string; readonly personId: string } | null;
  readonly limit: number;
}

export interface FoundPerson {
  readonly person: Person;
  readonly nameKey: string;
}

/** The matching people, sorted by name. */
export async function peoplePageOf(
  database: Database,
  ids: readonly string[],
  { search, active, after, limit }: PeoplePageOptions,
): Promise<FoundPerson[]> {
  const db = tablesOf<IdentityTables>(database);
  const found: PeopleTable[] = [];
  for (const batch of batchesOf(ids, idsPerQuery)) {
    let select = db.selectFrom("people").selectAll().where("id", "in", batch);
    if (active !== undefined) select = select.where("active", "=", active);
    if (search !== undefined) {
      const pattern = `%${foldText(search).replaceAll(/[\\%_]/g, "\\$&")}%`;
      select = select.where(sql<boolean>`search_key like ${pattern} escape '\\'`);
    }
    if (after !== null)
      select = select.where((each) =>
        each.or([
          each("name_key", ">", after.nameKey),
          each.and([each("name_key", "=", after.nameKey), each("id", ">", after.personId)]),
        ]),
      );
    found.push(...(await select.orderBy("name_key").orderBy("id").limit(limit).execute()));
  }
  const page = found.sort(byName).slice(0, limit);
  const people = await withRoles(db, page);
  return people.map((person, index) => ({ person, nameKey: page[index]?.name_key ?? "" }));
}

function byName(a: PeopleTable, b: PeopleTable): number {
  if (a.name_key !== b.name_key) return a.name_key < b.name_key ? -1 : 1;
  return a.id < b.id ? -1 : 1;
}

/** The people with these email addresses, by normalized address. */
export async function peopleByEmails(
  database: Database,
  emails: readonly string[],
): Promise<ReadonlyMap<string, Person>> {
  const db = tablesOf<IdentityTables>(database);
  const folded = [...new Set(emails.map(foldEmail))];
  const found = new Map<string, Person>();
  for (const batch of batchesOf(folded, idsPerQuery)) {
    const rows = await db.selectFrom("people").select("id").where("email", "in", batch).execute();
    const people = await peopleWhere(
      db,
      rows.map(({ id }) => id),
    );
    for (const person of people) found.set(person.email, person);
  }
  return found;
}
