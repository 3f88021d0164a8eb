/** Which retention period applies, and what a new one would delete. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { previewCountMax, retentionGraceMs } from "../schema.ts";
import type { ConsentTables } from "../tables.ts";
import { type RetentionRule, retentionRules } from "./rule.ts";

type Db = Kysely<ConsentTables>;

/** Thirty years. */
const daysMax = 10_950;

export const periodFields = {
  kind: z.string().max(64).meta({ description: "The kind of record, from `listRetentionPeriods`." }),
  days: z
    .int()
    .min(1)
    .max(daysMax)
    .nullable()
    .meta({ description: "How long to keep them. Null: the default." }),
};

export interface Period {
  /** What the school has chosen, or the default. Null for no limit. */
  readonly days: number | null;
  /** What applies now. It's longer while a shorter period waits. */
  readonly currentDays: number | null;
  /** When the shorter period begins, in milliseconds UTC. Null if none is waiting. */
  readonly startsAt: number | null;
}

export async function periodOf(db: Db, rule: RetentionRule, now: number): Promise<Period> {
  const row = await db
    .selectFrom("retention_periods")
    .selectAll()
    .where("kind", "=", rule.kind)
    .executeTakeFirst();
  const days = row?.days ?? rule.daysMax;
  return row !== undefined && row.starts_at > now
    ? { days, currentDays: row.previous_days, startsAt: row.starts_at }
    : { days, currentDays: days, startsAt: null };
}

/** Older records have expired. It moves once a day, so that a preview stays true until it's confirmed. */
export function cutoffAt(at: number, days: number): number {
  return at - (at % dayMs) - days * dayMs;
}

/** What would happen with this period. Refuses one that the kind doesn't allow. */
export async function planPeriod(
  db: Db,
  { slices, now }: { readonly slices: Contributors; readonly now: number },
  wanted: { readonly kind: string; readonly days: number | null },
) {
  const rule = retentionRules.of(slices).find(({ kind }) => kind === wanted.kind);
  if (rule === undefined) throw invalidField("kind", "There is no such kind of record.");
  const days = wanted.days ?? rule.daysMax;
  const longest = rule.daysMax ?? daysMax;
  if (days !== null && (days < rule.daysMin || days > longest))
    throw invalidField("days", `Enter a number from ${rule.daysMin} to ${longest}.`);
  const { currentDays } = await periodOf(db, rule, now);
  if (days === null || days >= (currentDays ?? Number.POSITIVE_INFINITY))
    return { days, currentDays, isShorter: false, startsAt: now, count: 0 };
  const startsAt = now + retentionGraceMs;
  const expired = await rule.expired(db, cutoffAt(startsAt, days), previewCountMax);
  return { days, currentDays, isShorter: true, startsAt, count: expired.length };
}
