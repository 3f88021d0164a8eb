/** What the school allows. */
import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Consent, defaultRules, type ModelRules } from "../schema.ts";
import type { LanguageModelsTables } from "../tables.ts";

/** The school's rules, or the defaults. */
export async function rulesOf(db: Kysely<LanguageModelsTables>): Promise<ModelRules> {
  const row = await db.selectFrom("language_model_rules").select("rules").executeTakeFirst();
  return row?.rules ?? defaultRules;
}

/** Whether an admin has agreed to the cost of having each new page with formulas written down. */
export async function readsNewPages(database: Database): Promise<boolean> {
  return (await rulesOf(tablesOf<LanguageModelsTables>(database))).readsNewPages === true;
}

/** Whether the consent covers a server. */
export function covers(consent: Consent, isHosted: boolean): boolean {
  return consent === "any" || (consent === "school" && !isHosted);
}
