/** Scheduled work of a slice on every node, for the node's own files. */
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
  /** Does part of the work. Returns whether there is more to do now. */
  run(run: NodeScheduleRun): Promise<boolean>;
}
