/** Scheduled work of a slice on every node, for the node's own files. */

import type { Services } from "./services.ts";
import type { Rest } from "./slice-schedule.ts";
import type { NodeDependencies } from "./subscriber.ts";

export interface NodeScheduleRun extends NodeDependencies {
  /** Milliseconds UTC. */
  readonly now: number;
  /** Aborted when the node stops. Long work must then end. */
  readonly signal: AbortSignal;
}

export interface NodeSchedule {
  /** `<slice>.<verbNoun>`. */
  readonly name: string;
  /** How long to wait when there is nothing more to do. */
  readonly everyMs: number;
  /** Does part of the work. Returns whether there is more to do now, or a rest. */
  run(run: NodeScheduleRun): Promise<boolean | Rest>;
  /** Listens for changes outside the store that end a rest. Returns a function that stops listening. */
  readonly onChange?: (services: Services, listener: () => void) => () => void;
}
