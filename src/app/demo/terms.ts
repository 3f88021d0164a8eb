/** The demo's terms. It always starts in the middle of one, so that its past and its due dates fit in. */
import { dayMs } from "#base/time-units.ts";

/** The term's middle is this many days from now, because the demo's timetable reaches further ahead than its history reaches back. */
const middleInDays = 14;

/** The current term of five months, and the next one. */
export function termsAround(now: number) {
  const middle = new Date(now + middleInDays * dayMs);
  const dateIn = (months: number, day: number) =>
    new Date(Date.UTC(middle.getUTCFullYear(), middle.getUTCMonth() + months, day));
  const dayIn = (months: number, day: number) => dateIn(months, day).toISOString().slice(0, 10);
  return {
    current: { name: seasonOf(new Date(now)), firstDay: dayIn(-2, 1), lastDay: dayIn(3, 0) },
    next: { name: seasonOf(dateIn(5, 1)), firstDay: dayIn(3, 15), lastDay: dayIn(8, 16) },
  };
}

function seasonOf(date: Date): string {
  const [year, month] = [date.getUTCFullYear(), date.getUTCMonth()];
  const season = ["Spring", "Summer", "Autumn"][Math.floor((month - 2) / 3)];
  if (season !== undefined) return `${season} ${year}`;
  const began = month < 2 ? year - 1 : year;
  return `Winter ${began}/${String(began + 1).slice(2)}`;
}
