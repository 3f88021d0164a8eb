/** Saves when sessions and access tokens were last used, as noted by the nodes. */

import type { Kysely } from "kysely";
import { batchesOf } from "#base/batches.ts";
import { minuteMs } from "#base/time-units.ts";
import { type IdentityTables, schedule } from "../tables.ts";

/** How often. "Last seen" is never older than this. */
export const noteLastUseEveryMs = 10 * minuteMs;
const sessionsPerStepMax = 250;

export const noteLastUse = schedule({
  name: "identity.noteLastUse",
  everyMs: noteLastUseEveryMs,
  async run({ write, services }) {
    const { used, more } = await services.lastUse.collect();
    const uses = [...used];
    for (const batch of batchesOf(uses, sessionsPerStepMax)) await write(({ tx }) => noteUses(tx, batch));
    return more;
  },
});

/** Rounded to the minute, so that a few statements are enough for hundreds of sessions. Ended ones stay as they are. */
async function noteUses(
  tx: Kysely<IdentityTables>,
  uses: readonly (readonly [sessionId: string, at: number])[],
): Promise<void> {
  const byMinute = Map.groupBy(uses, ([, at]) => at - (at % minuteMs));
  for (const [at, group] of byMinute) {
    const ids = group.map(([sessionId]) => sessionId);
    for (const table of ["sessions", "access_tokens"] as const)
      await tx
        .updateTable(table)
        .set({ seen_at: at })
        .where("id", "in", ids)
        .where("revoked_at", "is", null)
        .where((each) => each.or([each("seen_at", "is", null), each("seen_at", "<", at)]))
        .execute();
  }
}
