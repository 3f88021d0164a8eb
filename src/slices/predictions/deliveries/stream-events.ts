/**
 * Sends the event log to Kafka, at least once and in order. The position is saved after Kafka has confirmed a batch, so
 * an outage only delays events. It's a schedule, because a subscriber can't wait for a network in its transaction.
 */

import type { KafkaMessage } from "#engines/kafka/producer.ts";
import type { LoggedEvent } from "#kernel/declare/event.ts";
import { restUntilChange } from "#kernel/declare/slice-schedule.ts";
import { readEvents } from "#kernel/events/event-log.ts";
import { eventLogStart } from "#kernel/events/event-log-ends.ts";
import { logDisclosureOutside } from "#slices/consent/api.ts";
import { schedule } from "../tables.ts";
import { optedOutAmong } from "../training/examples.ts";
import { deliver, openDelivery } from "./delivery.ts";
import { disclosed, mayLeave, peopleIn } from "./disclosure.ts";

/** Well below the 1 MB that a broker accepts by default. */
const batchEventsMax = 500;

export const streamEvents = schedule({
  name: "predictions.streamEvents",
  everyMs: 1_000,
  async run(run) {
    const { kafka, restoredCopy, slices } = run.services;
    if (kafka === null) return restUntilChange;
    const row = await openDelivery(run, "kafka", kafka.address);
    if (row === null) return false;
    const { start, events } = await run.read(async (db) => ({
      start: await eventLogStart(db),
      events: await readEvents(db, { after: row.position, limit: batchEventsMax }),
    }));
    const last = events.at(-1);
    if (last === undefined) return restUntilChange;
    const people = new Set(events.flatMap(({ data }) => peopleIn(data)));
    const optedOut = await optedOutAmong({ read: run.read, slices }, [...people]);
    const source = `urn:lyceum:${restoredCopy.copyId}`;
    const sent = events.filter(mayLeave).map((event) => disclosed(event, optedOut));
    const isDelivered = await deliver(run, row, async () => {
      if (sent.length > 0) await kafka.send(sent.flatMap((event) => messagesFor(event, source)));
      const personIds = sent.flatMap(({ data }) => peopleIn(data));
      await logDisclosureOutside(
        { ...run, command: run.services.command },
        { kind: "event_stream", personIds },
      );
      // The log doesn't wait for Kafka, or an outage could fill the disk.
      const hasGap = row.delivered_at !== null && row.position < start;
      return { position: last.position, ...(hasGap && { gap_found_at: run.now }) };
    });
    return isDelivered && events.length === batchEventsMax;
  },
});

/**
 * CloudEvents 1.0 in structured mode, keyed by person. An event about a group's work is sent once for each member, so
 * that it has its place in the order of each.
 */
export function messagesFor({ position, type, data, at }: LoggedEvent, source: string): KafkaMessage[] {
  const people = peopleIn(data);
  const keys = people.length > 0 ? people : [typeof data.courseId === "string" ? data.courseId : "school"];
  return keys.map((key, index) => ({
    key,
    headers: { "content-type": "application/cloudevents+json" },
    value: JSON.stringify({
      specversion: "1.0",
      id: index === 0 ? `${position}` : `${position}-${index}`,
      source,
      type: `lyceum.${type}`,
      subject: key,
      time: new Date(at).toISOString(),
      // Padded with zeros, because the CloudEvents sequence extension compares values as text.
      sequence: `${position}`.padStart(16, "0"),
      data,
    }),
  }));
}
