/** Decides which dates a student has. Everything asks here, so that no one is told one date and held to another. */
import type { Dates } from "#contributions/assigned.ts";

export const noDates: Dates = { opensAt: null, dueAt: null, closesAt: null };

/** What an extension or accommodation grants. */
interface Granted extends Partial<Dates> {
  /** Moves the closing date, so that an exam from 9 to 10 doesn't cut off extra time. */
  readonly addedMs?: number;
}

/**
 * Each of `assigned` replaces the activity's dates where it has its own. A student with several gets the earliest opening
 * and the latest deadlines. What was `granted` only ever adds time.
 */
export function decideDates(
  activity: Partial<Dates>,
  assigned: readonly Dates[],
  granted: Granted = {},
): Dates {
  const windows = (assigned.length === 0 ? [noDates] : assigned).map((own) => ({
    opensAt: own.opensAt ?? activity.opensAt ?? -Infinity,
    dueAt: own.dueAt ?? activity.dueAt ?? Infinity,
    // A later due date would be useless without a later closing date.
    closesAt: own.closesAt ?? Math.max(activity.closesAt ?? Infinity, own.dueAt ?? 0),
  }));
  const all = (name: keyof Dates) => windows.map((window) => window[name]);
  const closesAt = Math.max(...all("closesAt")) + (granted.addedMs ?? 0);
  return {
    opensAt: finite(Math.min(...all("opensAt"), granted.opensAt ?? Infinity)),
    dueAt: finite(Math.max(...all("dueAt"), granted.dueAt ?? 0)),
    closesAt: finite(Math.max(closesAt, granted.closesAt ?? 0, granted.dueAt ?? 0)),
  };
}

const finite = (at: number) => (Number.isFinite(at) ? at : null);
