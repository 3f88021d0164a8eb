/** Subscribers of the event log, which is how features learn about each other. There are two kinds. */

import type { Database } from "#engines/store/port.ts";
import type { Contributors } from "../contributions/point.ts";
import type { EventType, LoggedEvent } from "./event.ts";
import type { Job } from "./job.ts";
import type { Log } from "./log.ts";
import type { Services } from "./services.ts";
import type { Step } from "./step.ts";

/** Types of events. A function, if they depend on what the slices contribute. */
export type FollowedEvents = readonly EventType[] | ((slices: Contributors) => readonly EventType[]);

/** What work on every node can use: reads, and the node's own files and indexes. */
export interface NodeDependencies {
  readonly services: Services;
  /** Reads on a new snapshot. Do slow work outside of it. */
  read<Result>(work: (database: Database) => Promise<Result>): Promise<Result>;
}

/** Runs on every node and updates something local that can be rebuilt, such as an index. */
export interface LocalSubscriber {
  readonly where: "every-node";
  readonly name: string;
  /** The types of events to receive. */
  readonly events: FollowedEvents;
  /** The position it has reached, stored with its data. -1 if nothing is built yet. */
  position(services: Services): Promise<number>;
  /** Processes the next events in order, and saves the position of the last one. */
  take(
    step: NodeDependencies & {
      readonly log: Log;
      readonly events: readonly LoggedEvent[];
      readonly upTo: number;
    },
  ): Promise<void>;
  /** Called when there were no events for it up to this position. */
  pass?(upTo: number, services: Services): void;
  /**
   * Rebuilds everything from the source tables at `position` or later, because that position was trimmed. Later events
   * arrive again, so processing an event twice must be harmless.
   */
  rebuild(step: NodeDependencies & { readonly log: Log; readonly position: number }): Promise<void>;
}

/**
 * Runs once in the cluster. Its rows and its position change in one transaction. Use jobs for effects outside the
 * store.
 */
export interface ClusterSubscriber {
  readonly where: "once";
  readonly name: string;
  readonly events: FollowedEvents;
  take(step: {
    readonly database: Database;
    readonly slices: Contributors;
    readonly event: LoggedEvent;
    readonly now: number;
    readonly newId: () => string;
    readonly enqueue: (job: Job, input: LoggedEvent["data"]) => Promise<string>;
    /** For work in this transaction that emits events. */
    readonly inStep: <Tables>(work: (step: Step<Tables>) => Promise<void>) => Promise<void>;
  }): Promise<void>;
}

export type Subscriber = LocalSubscriber | ClusterSubscriber;
