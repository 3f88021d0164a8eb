/** Deletes old launches and nonces. */
import { hourMs } from "#base/time-units.ts";
import { launchRetentionMs } from "./schema.ts";
import { schedule } from "./tables.ts";

const rowsAtOnce = 120;

export const cleanUp = schedule({
  name: "lti.cleanUp",
  everyMs: hourMs,
  async run({ read, write, now }) {
    const old = await read(async (db) => ({
      lti_launches: await db
        .selectFrom("lti_launches")
        .select("id")
        .where("created_at", "<", now - launchRetentionMs)
        .limit(rowsAtOnce)
        .execute(),
      lti_nonces: await db
        .selectFrom("lti_nonces")
        .select("id")
        .where("expires_at", "<", now)
        .limit(rowsAtOnce)
        .execute(),
    }));
    const tables = (["lti_launches", "lti_nonces"] as const).filter((table) => old[table].length > 0);
    for (const table of tables) {
      const ids = old[table].map(({ id }) => id);
      await write(({ tx }) => tx.deleteFrom(table).where("id", "in", ids).execute());
    }
    return tables.length > 0;
  },
});
