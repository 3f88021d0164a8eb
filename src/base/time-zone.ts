/** Names of time zones from the IANA database. Unlike an offset, a zone includes clock changes. */

/** Whether this machine knows a time zone with this name, such as `Europe/Vienna` or `UTC`. Offsets aren't names. */
export function isTimeZone(name: string): boolean {
  if (!/^[A-Za-z]/.test(name)) return false;
  try {
    zonedAt(0, name);
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** By the name in lowercase, because asking `Intl` is slow. */
const zoneIds = new Map<string, string>();

/** The name to give to Temporal, which doesn't know old names that people have saved, such as `PST`. Throws a `RangeError` for no zone. */
export function zoneIdOf(timeZone: string): string {
  const resolve = () => new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
  const id = zoneIds.get(timeZone.toLowerCase()) ?? resolve();
  zoneIds.set(timeZone.toLowerCase(), id);
  return id;
}

/** The date and time in a time zone at an instant, in milliseconds since 1970. */
export function zonedAt(at: number, timeZone: string): Temporal.ZonedDateTime {
  return Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zoneIdOf(timeZone));
}

/** The time zone of this machine. */
export function ownTimeZone(): string {
  return new Intl.DateTimeFormat("en").resolvedOptions().timeZone;
}
