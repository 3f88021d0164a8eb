/** Which language a person reads. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Language } from "#shared/languages.ts";
import { findSchool } from "../school/school.ts";
import type { IdentityTables } from "../tables.ts";

/** Null if they haven't chosen one. */
export async function chosenLanguage(database: Database, personId: string): Promise<Language | null> {
  const person = await tablesOf<IdentityTables>(database)
    .selectFrom("people")
    .select("language")
    .where("id", "=", personId)
    .executeTakeFirst();
  return person?.language ?? null;
}

/** The language in which to write to a person: their own, or the school's. */
export async function languageOf(database: Database, personId: string): Promise<Language> {
  return (await chosenLanguage(database, personId)) ?? (await findSchool(database))?.language ?? "en";
}
