/** What a chat model has passed, and which trial is next. */
import type { Kysely } from "kysely";
import type { Server } from "../servers/servers.ts";
import type { LanguageModelsTables, ModelTrialsTable } from "../tables.ts";
import type { Trial } from "./trial.ts";

/** A model's trial results, by the ability that was tested. */
export type Results = ReadonlyMap<string, ModelTrialsTable>;

/** The ability that a model needs for any picture. */
export const seesPictures = "see";

/** Results belong to exactly one model and adapter. Another key, price or timeout doesn't make it another. */
export function modelKey({ url, name, stored }: Pick<Server, "url" | "name" | "stored">): string {
  return JSON.stringify(stored === undefined ? [url, name] : [stored.file, stored.adapter]);
}

/** The latest result of each trial. */
export async function trialResults(db: Kysely<LanguageModelsTables>, model: string): Promise<Results> {
  const rows = await db.selectFrom("language_model_trials").selectAll().where("model", "=", model).execute();
  return new Map(rows.map((row) => [row.ability, row]));
}

/** The window that the model's server named in the latest test. */
export async function reportedWindow(
  db: Kysely<LanguageModelsTables>,
  model: string,
): Promise<number | null> {
  const test = await db
    .selectFrom("language_model_tests")
    .select("context_tokens")
    .where("model", "=", model)
    .executeTakeFirst();
  return test?.context_tokens ?? null;
}

/** Why the model may not be used for an ability, or null. This is the only place that decides it. */
export function whyUnable(results: Results, ability: string | undefined): "untested" | "failed_test" | null {
  if (ability === undefined) return null;
  const outcome = results.get(ability)?.outcome;
  if (outcome === undefined) return "untested";
  return outcome === "passed" ? null : "failed_test";
}

/** Whether the model has failed something that the trial builds on. */
export function isHopeless({ needs = [] }: Trial, results: Results): boolean {
  return needs.some((ability) => whyUnable(results, ability) === "failed_test");
}

/** Whether the trial has no result that is up to date. */
export function isPending(trial: Trial, results: Results): boolean {
  const result = results.get(trial.ability);
  return result?.version !== trial.version || isHopeless(trial, results) !== (result.outcome === "skipped");
}

/** Replaces the earlier result of the trial. */
export async function saveResult(tx: Kysely<LanguageModelsTables>, row: ModelTrialsTable): Promise<void> {
  await tx
    .insertInto("language_model_trials")
    .values(row)
    .onConflict((conflict) => conflict.columns(["model", "ability"]).doUpdateSet(row))
    .execute();
}
