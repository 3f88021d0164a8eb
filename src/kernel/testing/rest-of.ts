/** `settle` runs every schedule, so it can't show whether one would have woken up in time. */
import type { SliceSchedule } from "../declare/slice-schedule.ts";
import type { Kernel } from "../kernel.ts";

/** What a schedule returns if it has no work at `now`. */
export function restOf(schedule: SliceSchedule, { store, services }: Kernel, now: number) {
  const read = async (work: Parameters<typeof store.read>[0]) => (await store.read(work)).value;
  return schedule.run({ now, services, read } as never);
}
