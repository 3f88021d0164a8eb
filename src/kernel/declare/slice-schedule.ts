/** Scheduled work of a slice, on the leader: reminders, closing dates, cleaning up. */
import type { Rest } from "./rest.ts";
import type { Services } from "./services.ts";
import type { Steps } from "./step.ts";

export interface ScheduleRun<Tables> extends Steps<Tables> {
  /** Milliseconds UTC. */
  readonly now: number;
  readonly services: Services;
}

export interface SliceScheduleSpec<Tables> {
  /** `<slice>.<verbNoun>`. */
  readonly name: string;
  /** How long to wait when there is nothing more to do. */
  readonly everyMs: number;
  /**
   * Does part of the work. Returns whether there is more to do now, or a rest. Must be harmless if another node does the
   * same.
   */
  run(run: ScheduleRun<Tables>): Promise<boolean | Rest>;
}

/** A schedule without its types. */
export interface SliceSchedule {
  readonly name: string;
  readonly everyMs: number;
  readonly run: (run: never) => Promise<boolean | Rest>;
}

/** Declares a schedule of a slice. */
export function scheduleFor<Tables>() {
  return (spec: SliceScheduleSpec<Tables>): SliceSchedule => ({
    name: spec.name,
    everyMs: spec.everyMs,
    run: spec.run.bind(spec),
  });
}
