/** What the store knows of the event log. The kernel creates its table, `event_log`, and reads it. */

export const eventTable = "event_log";

/** A row of the event log that has no position yet. */
export interface UnorderedEvent {
  readonly type: string;
  /** JSON. */
  readonly data: string;
  /** Milliseconds UTC. */
  readonly at: number;
}
