/** Formats every date in the app, so that they all use the reader's time zone. */

interface Clocks {
  /** The reader's time zone. */
  readonly own: string;
  /** The time zone of the course, if the date belongs to one. */
  readonly course?: string;
  readonly locale: string;
}

const date = { weekday: "short", day: "numeric", month: "short", year: "numeric" } as const;
const time = { hour: "numeric", minute: "2-digit", timeZoneName: "short" } as const;

/** `Wed, 23 Dec 2026, 18:59 GMT-5 (23:59 UTC)`. The course's time only appears if it's different. */
export function instantText(at: number, { own, course = own, locale }: Clocks): string {
  const write = (timeZone: string, options: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat(locale, { ...options, timeZone }).format(at);
  const text = write(own, { ...date, ...time });
  const { timeZoneName: _, ...wall } = { ...date, ...time };
  if (write(own, wall) === write(course, wall)) return text;
  const isSameDay = write(own, date) === write(course, date);
  return `${text} (${write(course, isSameDay ? time : { weekday: "short", ...time })})`;
}

const halfYearMs = 183 * 86_400_000;

/** `Wed 23 Dec, 18:59`. The year only appears if it's far from `now`, and the zone if the course's clock differs. */
export function shortInstantText(
  at: number,
  { own, course = own, locale }: Clocks,
  now = Date.now(),
): string {
  const wall = (timeZone: string) => new Date(at).toLocaleString("en", { timeZone });
  return new Intl.DateTimeFormat(locale, {
    ...date,
    ...time,
    year: Math.abs(at - now) > halfYearMs ? "numeric" : undefined,
    timeZoneName: course !== own && wall(own) !== wall(course) ? "short" : undefined,
    timeZone: own,
  }).format(at);
}
