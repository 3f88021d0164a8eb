/**
 * Counters and histograms for `/metrics`. Any code declares one next to what it measures. Measurements go to the
 * listeners in this process, so the command line and the simulator load no metrics library.
 */
import { channel } from "node:diagnostics_channel";

/** Plain data, so that a helper process can send it. */
export interface Instrument {
  /** Without the prefix `lyceum_`. A counter ends in `_total`, a histogram in `_seconds`. */
  readonly name: string;
  readonly help: string;
  /** The upper bounds of a histogram's buckets, in seconds. Null for a counter. */
  readonly buckets: readonly number[] | null;
}

/** Each combination of values is a time series. Use names from the code, never ids or anything that people type. */
export type Labels<Name extends string> = Readonly<Record<Name, string | number>>;

export interface Measurement {
  readonly instrument: Instrument;
  readonly labels: Labels<string>;
  readonly value: number;
}

/** Bucket bounds in seconds. Be careful with changes: the service level objectives in `deploy/monitoring` refer to some of them. */
export const bucketsFor = {
  requests: [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10],
  longWork: [0.1, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 1_800],
} as const;

const measurements = channel("lyceum:measurements");

/** Declares a counter. Returns the function that adds to it. */
export function counter<Label extends string = never>(
  name: `${string}_total`,
  help: string,
): (labels: Labels<Label>, amount?: number) => void {
  const instrument = { name, help, buckets: null };
  return (labels, value = 1) => record({ instrument, labels, value });
}

/** Declares a histogram of durations. Returns the function that records one, given in milliseconds. */
export function histogram<Label extends string = never>(
  name: `${string}_seconds`,
  help: string,
  buckets: readonly number[] = bucketsFor.requests,
): (labels: Labels<Label>, durationMs: number) => void {
  const instrument = { name, help, buckets };
  return (labels, durationMs) => record({ instrument, labels, value: durationMs / 1_000 });
}

/** Passes a measurement to the listeners, also one that another process has made. */
export function record(measurement: Measurement): void {
  measurements.publish(measurement);
}

/** Calls `listener` with each measurement in this process, until the returned function is called. */
export function onMeasurement(listener: (measurement: Measurement) => void): () => void {
  const receive = (message: unknown) => listener(message as Measurement);
  measurements.subscribe(receive);
  return () => void measurements.unsubscribe(receive);
}
