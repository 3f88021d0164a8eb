/** Scheduled work of a slice, on the leader: reminders, closing dates, cleaning up. */
import { tablesOf } from "#engines/store/port.ts";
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

/**
 * A schedule returns this if it has no work before `until`, unless a commit changes a table that it has read with `read`.
 * If its work can come in another way, such as from another server, it returns false and keeps looking.
 */
export interface Rest {
  /** Milliseconds UTC. */
  readonly until: number;
}

/** Only a change can bring new work. */
export const restUntilChange: Rest = { until: Infinity };

/** For a table whose rows are due at the time in `column`, which needs an index. */
export async function restUntilDue<Tables, Table extends keyof Tables & string>(
  read: Steps<Tables>["read"],
  table: Table,
  column: keyof Tables[Table] & string,
): Promise<Rest> {
  const first = await read((db) =>
    tablesOf<Record<string, Record<string, number>>>(db)
      .selectFrom<string>(table)
      .select<string>(column)
      .where<string, null>(column, "is not", null)
      .orderBy<string>(column)
      .limit(1)
      .executeTakeFirst(),
  );
  return { until: first?.[column] ?? Infinity };
}
