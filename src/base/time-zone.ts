/** Names of time zones from the IANA database. Unlike an offset, a zone includes clock changes. */

/** Whether this is a name from the IANA database, such as `Europe/Vienna` or `UTC`. Offsets and `PST` aren't. */
export function isTimeZone(name: string): boolean {
  if (!/^[A-Za-z]/.test(name)) return false;
  try {
    // Both must know it: Intl also takes old names that pages can't calculate with, and Temporal takes times with an offset.
    Temporal.Instant.fromEpochMilliseconds(0).toZonedDateTimeISO(name);
    zoneIdOf(name);
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** By the name in lowercase, because asking `Intl` is slow. */
const zoneIds = new Map<string, string>();

/** The zones for the names from Unix System V that have a clock change, as in the IANA database's former file `systemv`. */
const systemVZones: Readonly<Record<string, string>> = {
  "SystemV/AST4ADT": "America/Halifax",
  "SystemV/EST5EDT": "America/New_York",
  "SystemV/CST6CDT": "America/Chicago",
  "SystemV/MST7MDT": "America/Denver",
  "SystemV/PST8PDT": "America/Los_Angeles",
  "SystemV/YST9YDT": "America/Anchorage",
};

/** The name to give to Temporal, which doesn't know old names that people have saved, such as `PST`. Throws a `RangeError` for no zone. */
export function zoneIdOf(timeZone: string): string {
  const id = zoneIds.get(timeZone.toLowerCase()) ?? resolveZone(timeZone);
  zoneIds.set(timeZone.toLowerCase(), id);
  return id;
}

function resolveZone(timeZone: string): string {
  const name = new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
  // The other names from System V, such as `SystemV/EST5`, have a fixed offset.
  return systemVZones[name] ?? name.replace(/^SystemV\/[A-Z]ST/, "Etc/GMT+");
}

/** The date and time in a time zone at an instant, in milliseconds since 1970. */
export function zonedAt(at: number, timeZone: string): Temporal.ZonedDateTime {
  return Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zoneIdOf(timeZone));
}

/** The time zone of this machine. */
export function ownTimeZone(): string {
  return new Intl.DateTimeFormat("en").resolvedOptions().timeZone;
}
