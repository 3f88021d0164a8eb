import type { Kysely } from "kysely";
import { z } from "zod";
import { serverText } from "#kernel/declare/server-text.ts";
import { eventRetentionMs, readEvents } from "#kernel/events/event-log.ts";
import { eventLogEnd } from "#kernel/events/event-log-ends.ts";
import { seesPredictions } from "../policy.ts";
import { instantField } from "../schema.ts";
import { operation, type PredictionsTables } from "../tables.ts";
import { untrackedVersions } from "./track-runs.ts";

const Delivery = z
  .object({
    destination: z.enum(["kafka", "mlflow"]).meta({ id: "DeliveryDestination" }),
    address: z.string(),
    waitingCount: z.int().meta({ description: "Runs that aren't sent yet, or about how many events." }),
    keptUntil: instantField
      .nullable()
      .meta({ description: "When the oldest event that isn't sent will be deleted." }),
    deliveredAt: instantField.nullable(),
    problem: serverText.nullable().meta({ description: "Why the last attempt failed." }),
    failingSince: instantField.nullable(),
    gapFoundAt: instantField.nullable().meta({
      description: "When it last found that events had been deleted, after 30 days, before they were sent.",
    }),
  })
  .meta({ id: "OutboundDelivery" });

/** The servers are set with `kafka-url` and `mlflow-url`. */
export const listDeliveries = operation({
  name: "predictions.listDeliveries",
  summary: "Says how far the event stream to Kafka and the runs for MLflow are, if the school uses them.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ deliveries: z.array(Delivery) }),
  policy: seesPredictions,
  async handle({ db }) {
    return { deliveries: await deliveryStates(db) };
  },
});

export async function deliveryStates(db: Kysely<PredictionsTables>): Promise<z.output<typeof Delivery>[]> {
  const rows = await db.selectFrom("outbound_deliveries").selectAll().orderBy("destination").execute();
  const states: z.output<typeof Delivery>[] = [];
  for (const { destination, address, position, ...row } of rows) {
    if (address === null) continue;
    states.push({
      destination,
      address,
      ...(destination === "kafka" ? await waitingEvents(db, position) : await waitingRuns(db, address)),
      deliveredAt: row.delivered_at,
      problem: row.problem,
      failingSince: row.failing_since_at,
      gapFoundAt: row.gap_found_at,
    });
  }
  return states;
}

async function waitingEvents(db: Kysely<PredictionsTables>, after: number) {
  const [next] = await readEvents(db, { after, limit: 1 });
  if (next === undefined) return { waitingCount: 0, keptUntil: null };
  return { waitingCount: (await eventLogEnd(db)) - next.position + 1, keptUntil: next.at + eventRetentionMs };
}

async function waitingRuns(db: Kysely<PredictionsTables>, address: string) {
  const versions = await untrackedVersions(db, address).select("id").execute();
  return { waitingCount: versions.length, keptUntil: null };
}
