/**
 * Turns events into messages. Like the stream to Kafka, each webhook has its own position in the event log, so one that
 * is paused, or whose token has expired, catches up later. Unlike there, each message is then sent by its own job,
 * because one that the receiver rejects must not hold up the others.
 */

import type { JsonObject } from "#base/json.ts";
import { restUntilChange, type ScheduleRun } from "#kernel/declare/slice-schedule.ts";
import { readEvents } from "#kernel/events/event-log.ts";
import { eventLogEnd } from "#kernel/events/event-log-ends.ts";
import { addMessage } from "./send-message.ts";
import { schedule, type WebhooksTable, type WebhooksTables } from "./tables.ts";
import { actorOfToken, maySee, offersByType } from "./webhooks.ts";

const eventsAtOnce = 50;
/** A webhook with rare events only saves its position this often. */
const silentEventsMax = 1_024;

export const collectEvents = schedule({
  name: "webhooks.collectEvents",
  everyMs: 2_000,
  async run(run) {
    const webhooks = await run.read((db) =>
      db.selectFrom("webhooks").selectAll().where("paused_because", "is", null).execute(),
    );
    let hasMore = false;
    for (const webhook of webhooks) if (await collect(run, webhook)) hasMore = true;
    return hasMore || restUntilChange;
  },
});

/** Returns whether there are more events. */
async function collect({ read, write, now, services }: ScheduleRun<WebhooksTables>, webhook: WebhooksTable) {
  const offers = offersByType(services.slices);
  const found = await read(async (database) => {
    const actor = await actorOfToken(database, webhook.access_token_id, now);
    if (actor === null) return null;
    const end = await eventLogEnd(database);
    const events = await readEvents(database, {
      after: webhook.position,
      limit: eventsAtOnce,
      types: webhook.event_types,
    });
    const visible: { type: string; data: JsonObject; at: number }[] = [];
    for (const { type, data: all, at } of events) {
      const offer = offers.get(type);
      const data = Object.fromEntries(Object.entries(all).filter(([field]) => offer?.fields.includes(field)));
      if (
        offer !== undefined &&
        (await maySee({ database, actor, now, slices: services.slices }, offer, data))
      )
        visible.push({ type, data, at });
    }
    const last = events.at(-1)?.position;
    return {
      visible,
      isFull: events.length === eventsAtOnce,
      position: last ?? end,
      isEmpty: last === undefined,
    };
  });
  if (found === null || (found.isEmpty && found.position - webhook.position < silentEventsMax)) return false;
  await write(async (step) => {
    // Another node may have been faster.
    const moved = await step.tx
      .updateTable("webhooks")
      .set({ position: found.position })
      .where("id", "=", webhook.id)
      .where("position", "=", webhook.position)
      .returning("id")
      .executeTakeFirst();
    if (moved !== undefined) for (const event of found.visible) await addMessage(step, webhook.id, event);
  });
  return found.isFull;
}
