/**
 * Sends the event log to Kafka, at least once and in order. The position is saved after Kafka has confirmed a batch, so
 * an outage only delays events. It's a schedule, because a subscriber can't wait for a network in its transaction.
 */
import type { KafkaMessage } from "#engines/kafka/producer.ts";
import type { LoggedEvent } from "#kernel/declare/event.ts";
import { readEvents } from "#kernel/events/event-log.ts";
import { eventLogStart } from "#kernel/events/event-log-ends.ts";
import { schedule } from "../tables.ts";
import { deliver, openDelivery } from "./delivery.ts";

/** Well below the 1 MB that a broker accepts by default. */
const batchEventsMax = 500;
/** The fields that say who an event is about, best first. */
const personFields = ["studentId", "studentIds", "personId", "askerId"];

export const streamEvents = schedule({
  name: "predictions.streamEvents",
  everyMs: 1_000,
  async run(run) {
    const { kafka, restoredCopy } = run.services;
    const row = kafka === null ? null : await openDelivery(run, "kafka", kafka.address);
    if (kafka === null || row === null) return false;
    const { start, events } = await run.read(async (db) => ({
      start: await eventLogStart(db),
      events: await readEvents(db, { after: row.position, limit: batchEventsMax }),
    }));
    const last = events.at(-1);
    if (last === undefined) return false;
    const isDelivered = await deliver(run, row, async () => {
      await kafka.send(events.flatMap((event) => messagesFor(event, `urn:lyceum:${restoredCopy.copyId}`)));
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
  const people = personFields
    .map((field) => [data[field]].flat().filter((id) => typeof id === "string"))
    .find((ids) => ids.length > 0);
  const keys = people ?? [typeof data.courseId === "string" ? data.courseId : "school"];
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
      // The extension compares sequences as text.
      sequence: `${position}`.padStart(16, "0"),
      data,
    }),
  }));
}
