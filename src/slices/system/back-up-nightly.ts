import { hourMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { NodeSchedule } from "#kernel/declare/node-schedule.ts";
import { schoolDay } from "#slices/identity/api.ts";
import { loadBackupSettings } from "./backup-settings.ts";

/** A day's backup is due from this hour, in the school's time zone. */
const dueHour = 4;

/** Each node backs up to its own folder. One that was off at night catches up when it starts. */
export const backUpNightly: NodeSchedule = {
  name: "system.backUpNightly",
  everyMs: 10_000,
  async run({ read, services: { upkeep, restoredCopy }, now, signal }) {
    // A copy of the school may have the same folder, and must not replace the real school's backups.
    if (upkeep.nightlyBackups === null || restoredCopy.closedSince() !== null) return false;
    const { requestedAt, day } = await read(async (database) => {
      const { isOn, requestedAt, startsAfter } = await loadBackupSettings(tablesOf(database));
      const dayOf = (at: number) => schoolDay(database, at - dueHour * hourMs);
      const day = isOn ? await dayOf(now) : null;
      // A new school has nothing to back up until its first night.
      const isNew = startsAfter !== null && day === (await dayOf(startsAfter));
      return { requestedAt, day: isNew ? null : day };
    });
    if (requestedAt !== null) await upkeep.nightlyBackups.ensureSince(requestedAt, signal);
    if (day !== null) await upkeep.nightlyBackups.ensure(day, signal);
    return false;
  },
};
