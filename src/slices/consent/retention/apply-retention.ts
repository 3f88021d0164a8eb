/** Deletes what is older than the school's retention periods, in small steps. */
import type { Kysely } from "kysely";
import { hourMs } from "#base/time-units.ts";
import { type ConsentTables, schedule } from "../tables.ts";
import { cutoffAt, periodOf } from "./periods.ts";
import { type RetentionRule, retentionRules } from "./rule.ts";

async function findExpired(db: Kysely<ConsentTables>, rule: RetentionRule, now: number) {
  const { currentDays } = await periodOf(db, rule, now);
  // The slice applies the default itself.
  if (currentDays === null || currentDays === rule.daysMax) return [];
  return rule.expired(db, cutoffAt(now, currentDays), rule.atOnce);
}

export const applyRetention = schedule({
  name: "consent.applyRetention",
  everyMs: hourMs,
  async run({ read, write, now, services: { slices, restoredCopy } }) {
    // Someone may have restored this copy to get deleted records back.
    if (restoredCopy.closedSince() !== null) return false;
    let hasMore = false;
    for (const rule of retentionRules.of(slices)) {
      if ((await read((db) => findExpired(db, rule, now))).length === 0) continue;
      hasMore = true;
      await write(async (step) => {
        // Asked again, because an admin may just have made the period longer.
        const rows = await findExpired(step.tx, rule, now);
        if (rows.length > 0) await rule.drop({ ...step, slices } as never, rows);
      });
    }
    return hasMore;
  },
});
