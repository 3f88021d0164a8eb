/**
 * What Kafka and MLflow have in common: one node sends at a time, a failure is tried again until it works, and admins
 * can see how it's going.
 */
import type { Kysely, Updateable } from "kysely";
import { minuteMs } from "#base/time-units.ts";
import type { ScheduleRun } from "#kernel/declare/slice-schedule.ts";
import type { OutboundDeliveriesTable, PredictionsTables } from "../tables.ts";

export type Destination = OutboundDeliveriesTable["destination"];
type Run = ScheduleRun<PredictionsTables>;

/** Longer than an attempt can take. If its node is lost, another continues after this time. */
const leaseMs = 2 * minuteMs;
const problemLengthMax = 300;

function findDelivery(db: Kysely<PredictionsTables>, destination: Destination) {
  return db
    .selectFrom("outbound_deliveries")
    .selectAll()
    .where("destination", "=", destination)
    .executeTakeFirst();
}

/**
 * The delivery's row, which is created or updated to show this node's setting. Null if nothing may be sent: a restored
 * school is only a copy until an admin opens it.
 */
export async function openDelivery(
  { read, write, services }: Run,
  destination: Destination,
  address: string,
): Promise<OutboundDeliveriesTable | null> {
  if (services.restoredCopy.closedSince() !== null) return null;
  const row = await read((db) => findDelivery(db, destination));
  if (row?.address === address) return row;
  return write(({ tx }) =>
    tx
      .insertInto("outbound_deliveries")
      .values({ destination, address, position: 0, lease_ends_at: 0 })
      .onConflict((conflict) =>
        conflict.column("destination").doUpdateSet({ address, problem: null, failing_since_at: null }),
      )
      .returningAll()
      .executeTakeFirstOrThrow(),
  );
}

/**
 * Runs `send` under a lease, and saves the changes that it returns. Returns false if another node is sending, or has
 * moved on since `row` was read. A failure is recorded and thrown, so that the schedule logs it and backs off.
 */
export async function deliver(
  { write, now }: Run,
  row: OutboundDeliveriesTable,
  send: () => Promise<Updateable<OutboundDeliveriesTable>>,
): Promise<boolean> {
  if (row.lease_ends_at > now) return false;
  const ours = (tx: Kysely<PredictionsTables>) =>
    tx.updateTable("outbound_deliveries").where("destination", "=", row.destination);
  const lease = await write((step) =>
    ours(step.tx)
      .set({ lease_id: step.newId(), lease_ends_at: step.now + leaseMs })
      .where("lease_ends_at", "<=", step.now)
      .where("position", "=", row.position)
      .returning("lease_id")
      .executeTakeFirst(),
  );
  if (lease === undefined) return false;
  const release = (changes: Updateable<OutboundDeliveriesTable>) =>
    write(({ tx }) =>
      ours(tx)
        .set({ ...changes, lease_id: null, lease_ends_at: 0 })
        .where("lease_id", "=", lease.lease_id)
        .execute(),
    );
  const changes = await send().catch(async (error: Error) => {
    await release({
      problem: error.message.slice(0, problemLengthMax),
      failing_since_at: row.failing_since_at ?? now,
    });
    throw error;
  });
  await release({ ...changes, delivered_at: now, problem: null, failing_since_at: null });
  return true;
}
