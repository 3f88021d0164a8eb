/** What the school allows. */
import type { Kysely } from "kysely";
import { type Consent, defaultRules, type ModelRules } from "../schema.ts";
import type { LanguageModelsTables } from "../tables.ts";

/** The school's rules, or the defaults. */
export async function rulesOf(db: Kysely<LanguageModelsTables>): Promise<ModelRules> {
  const row = await db.selectFrom("language_model_rules").select("rules").executeTakeFirst();
  if (row === undefined) return defaultRules;
  // Budgets that were saved before this choice existed stay fixed limits.
  return { ...row.rules, addsStudentBudgets: row.rules.addsStudentBudgets ?? false };
}

/** Whether the consent covers a server. */
export function covers(consent: Consent, isHosted: boolean): boolean {
  return consent === "any" || (consent === "school" && !isHosted);
}
