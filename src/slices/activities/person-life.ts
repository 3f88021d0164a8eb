/** Merges two accounts of one person. The kinds come later in the list of slices, so they have merged their work by now. */

import { present } from "#base/assert.ts";
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import { recordAllFacts } from "./activity/rows.ts";
import { dropExtension, extensionsOf } from "./extensions/extensions.ts";
import type { ActivitiesTables } from "./tables.ts";

const rowsPerStep = 50;

/** Picks the more generous of two dates. Null means the date for everyone, so any date from an extension wins over it. */
const widest = (pick: (one: number, other: number) => number, one: number | null, other: number | null) =>
  one === null || other === null ? (one ?? other) : pick(one, other);

/** The better extension of the two accounts applies. */
async function mergeExtensions(
  { tx }: Step<ActivitiesTables>,
  { from, into }: AccountMerge,
): Promise<boolean> {
  const kept = new Map((await extensionsOf(tx, { ownerId: into })).map((row) => [row.scope_id, row]));
  const doubles = (await extensionsOf(tx, { ownerId: from })).filter((row) => kept.has(row.scope_id));
  for (const row of doubles.slice(0, rowsPerStep)) {
    const other = present(kept.get(row.scope_id), "both accounts have it");
    await dropExtension(tx, row);
    await tx
      .updateTable("extensions")
      .set({
        opens_at: widest(Math.min, row.opens_at, other.opens_at),
        due_at: widest(Math.max, row.due_at, other.due_at),
        closes_at: widest(Math.max, row.closes_at, other.closes_at),
        time_percent: widest(Math.max, row.time_percent, other.time_percent),
        extra_minutes: Math.max(row.extra_minutes, other.extra_minutes),
        extra_attempts: Math.max(row.extra_attempts, other.extra_attempts),
        extra_late_days: Math.max(row.extra_late_days, other.extra_late_days),
        reason: other.reason || row.reason,
        version: other.version + 1,
      })
      .where("id", "=", other.id)
      .execute();
  }
  return doubles.length > rowsPerStep;
}

/** Where both accounts have facts in an activity, neither row is right for the merged work, so the facts are recorded again. */
async function mergeFacts({ tx }: Step<ActivitiesTables>, { from, into }: AccountMerge): Promise<boolean> {
  const activityIds = (ownerId: string) =>
    tx.selectFrom("activity_facts").select("activity_id").where("owner_id", "=", ownerId);
  const doubles = await activityIds(from)
    .where("activity_id", "in", activityIds(into))
    .limit(rowsPerStep)
    .execute();
  for (const { activity_id } of doubles) {
    await recordAllFacts(tx, activity_id);
    await tx
      .deleteFrom("activity_facts")
      .where("activity_id", "=", activity_id)
      .where("owner_id", "=", from)
      .execute();
  }
  return doubles.length === rowsPerStep;
}

export const activitiesPerson = personLifeFor<ActivitiesTables>()({
  merge: async (step, merge) => (await mergeExtensions(step, merge)) || mergeFacts(step, merge),
});
