/** Deletes old records of exports, and stops showing servers that are no longer in the settings. */
import { hourMs } from "#base/time-units.ts";
import { auditRetentionMs } from "#kernel/audit/audit.ts";
import { schedule } from "./tables.ts";

const rowsAtOnce = 400;

export const cleanUp = schedule({
  name: "predictions.cleanUp",
  everyMs: hourMs,
  run: ({ write, now, services }) =>
    write(async ({ tx }) => {
      for (const destination of ["kafka", "mlflow"] as const) {
        if (services[destination] !== null) continue;
        await tx
          .updateTable("outbound_deliveries")
          .set({ address: null })
          .where("destination", "=", destination)
          .where("address", "is not", null)
          .execute();
      }
      const old = tx
        .selectFrom("feature_exports")
        .select("id")
        .where("created_at", "<", now - auditRetentionMs);
      const { numDeletedRows } = await tx
        .deleteFrom("feature_exports")
        .where("id", "in", old.limit(rowsAtOnce))
        .executeTakeFirstOrThrow();
      return numDeletedRows > 0n;
    }),
});
