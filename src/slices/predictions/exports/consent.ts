/** Who allows research on their data, and what happens when they no longer do. */
import type { Kysely } from "kysely";
import type { Step } from "#kernel/declare/step.ts";
import type { PredictionsTables } from "../tables.ts";
import { downloadableMs } from "./exports.ts";

/** The people who had consented by this time, and still do. */
export async function consentingAt(db: Kysely<PredictionsTables>, at: number): Promise<Set<string>> {
  const rows = await db
    .selectFrom("research_consents")
    .select("person_id")
    .where("given_at", "<=", at)
    .execute();
  return new Set(rows.map((row) => row.person_id));
}

export function findConsent(db: Kysely<PredictionsTables>, personId: string) {
  return db.selectFrom("research_consents").selectAll().where("person_id", "=", personId).executeTakeFirst();
}

/** Also stops every research export that may contain the person. */
export async function withdrawConsent({ tx, now }: Step<PredictionsTables>, personId: string): Promise<void> {
  const consent = await findConsent(tx, personId);
  if (consent === undefined) return;
  await tx.deleteFrom("research_consents").where("person_id", "=", personId).execute();
  await tx
    .updateTable("feature_exports")
    .set({ state: "withdrawn", file: null })
    .where("kind", "=", "research")
    .where("created_at", ">=", consent.given_at)
    .where((row) =>
      row("state", "=", "working").or(
        row("state", "=", "ready").and("created_at", ">", now - downloadableMs),
      ),
    )
    .execute();
}
