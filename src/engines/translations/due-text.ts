/** A due date in words: in the reader's time zone, followed by the course's if the time differs. */
import { type Language, serverLocale } from "#shared/languages.ts";

const date = { weekday: "short", day: "numeric", month: "long" } as const;
const time = { hour: "numeric", minute: "2-digit", timeZoneName: "short" } as const;

/** `Wed 23 December at 18:59 GMT-5 (23:59 UTC)` */
export function dueText(
  at: number,
  clocks: { readonly own: string; readonly course: string },
  language: Language = "en",
): string {
  const write = (timeZone: string, options: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat(serverLocale(language), { ...options, timeZone }).format(at);
  const { own, course } = clocks;
  const { timeZoneName: _, ...wall } = { ...date, ...time };
  const text =
    language === "en" ? `${write(own, date)} at ${write(own, time)}` : write(own, { ...date, ...time });
  if (write(own, wall) === write(course, wall)) return text;
  const isSameDay = write(own, date) === write(course, date);
  return `${text} (${write(course, isSameDay ? time : { weekday: "short", ...time })})`;
}
