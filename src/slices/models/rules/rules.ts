/** What the school and each person allow. */
import type { Kysely } from "kysely";
import { beingUpdated, hasMigration } from "#kernel/declare/has-migration.ts";
import { everEnrolledQuery } from "#slices/courses/api.ts";
import { models } from "../migrations/0001-models.ts";
import { type Consent, defaultRules, type ModelRules } from "../schema.ts";
import type { ModelsTables } from "../tables.ts";

/** False during an upgrade, until every voter has this version. */
export function hasTables(db: Kysely<ModelsTables>): Promise<boolean> {
  return hasMigration(db, models.name);
}

/** Asks people to come back when the upgrade is done. */
export async function requireTables(db: Kysely<ModelsTables>): Promise<void> {
  if (!(await hasTables(db))) throw beingUpdated();
}

/** The school's rules, or the defaults. */
export async function rulesOf(db: Kysely<ModelsTables>): Promise<ModelRules> {
  const row = await db.selectFrom("model_rules").select("rules").executeTakeFirst();
  return { ...defaultRules, ...JSON.parse(row?.rules ?? "{}") };
}

/** What a person has chosen on their account page. */
export async function consentOf(db: Kysely<ModelsTables>, personId: string): Promise<Consent> {
  const row = await db
    .selectFrom("model_consents")
    .select("consent")
    .where("person_id", "=", personId)
    .executeTakeFirst();
  return row?.consent ?? "any";
}

/** Whether the consent covers a server. */
export function covers(consent: Consent, isHosted: boolean): boolean {
  return consent === "any" || (consent === "school" && !isHosted);
}

/** The ids of everyone who is or was in the course and doesn't allow such a server. */
export async function refusingIn(
  db: Kysely<ModelsTables>,
  courseId: string,
  isHosted: boolean,
): Promise<Set<string>> {
  const rows = await db
    .selectFrom("model_consents")
    .select(["person_id", "consent"])
    .where("person_id", "in", everEnrolledQuery(db, courseId))
    .execute();
  return new Set(rows.filter(({ consent }) => !covers(consent, isHosted)).map((row) => row.person_id));
}
