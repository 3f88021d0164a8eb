/** What the school allows. */
import type { Kysely } from "kysely";
import { beingUpdated, hasMigration } from "#kernel/declare/has-migration.ts";
import { models } from "../migrations/0001-models.ts";
import { type Consent, defaultRules, type ModelRules } from "../schema.ts";
import type { LanguageModelsTables } from "../tables.ts";

/** False during an upgrade, until every voter has this version. */
export function hasTables(db: Kysely<LanguageModelsTables>): Promise<boolean> {
  return hasMigration(db, models.name);
}

/** Asks people to come back when the upgrade is done. */
export async function requireTables(db: Kysely<LanguageModelsTables>): Promise<void> {
  if (!(await hasTables(db))) throw beingUpdated();
}

/** The school's rules, or the defaults. */
export async function rulesOf(db: Kysely<LanguageModelsTables>): Promise<ModelRules> {
  const row = await db.selectFrom("language_model_rules").select("rules").executeTakeFirst();
  return { ...defaultRules, ...JSON.parse(row?.rules ?? "{}") };
}

/** Whether the consent covers a server. */
export function covers(consent: Consent, isHosted: boolean): boolean {
  return consent === "any" || (consent === "school" && !isHosted);
}
