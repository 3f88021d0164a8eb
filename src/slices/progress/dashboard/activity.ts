/** When the students of a class did something. */
import { zonedAt, zoneIdOf } from "#base/time-zone.ts";
import type { Database } from "#engines/store/port.ts";
import { courseTimeZone } from "#slices/courses/api.ts";
import { classActivity } from "#slices/skills/api.ts";
import type { ClassRecord } from "../help/features.ts";
import { type WeekOfActivity, weeksMax } from "./schema.ts";

/** Milliseconds UTC. Reading and answers are only known by day, and count at its start. */
export type StudentActivity = Readonly<Record<"submitted" | "read" | "answered", readonly number[]>>;

/** When each current student submitted work, read materials and answered questions. */
export async function loadActivity(
  db: Database,
  courseId: string,
  record: ClassRecord,
): Promise<Map<string, StudentActivity>> {
  const timeZone = await courseTimeZone(db, courseId);
  const daysByStudent = await classActivity(db, courseId);
  const allDays = new Set([...daysByStudent.values()].flatMap((days) => days.map(({ day }) => day)));
  const starts = new Map([...allDays].map((day) => [day, startOf(Temporal.PlainDate.from(day), timeZone)]));
  const activity = new Map<string, StudentActivity>();
  for (const { personId, work } of record.students) {
    const days = daysByStudent.get(personId);
    if (days === undefined) continue;
    const daysWith = (count: "readings" | "answers") =>
      days.filter((each) => each[count] > 0).flatMap(({ day }) => starts.get(day) ?? []);
    activity.set(personId, {
      submitted: work.flatMap(({ submittedAt }) => submittedAt ?? []),
      read: daysWith("readings"),
      answered: daysWith("answers"),
    });
  }
  return activity;
}

/** Periods of seven days, of which the last ends today, so that none is incomplete. They start with the first activity. */
export function weeksOfActivity(
  students: readonly StudentActivity[],
  { now, timeZone }: { readonly now: number; readonly timeZone: string },
): WeekOfActivity[] {
  const today = zonedAt(now, timeZone).toPlainDate();
  const weeks = Array.from({ length: weeksMax }, (_, at) => {
    const firstDay = today.add({ days: 1 - 7 * (weeksMax - at) });
    const [from, until] = [startOf(firstDay, timeZone), startOf(firstDay.add({ days: 7 }), timeZone)];
    const whoHas = (kind: keyof StudentActivity) =>
      students.filter((student) => student[kind].some((time) => time >= from && time < until)).length;
    return {
      firstDay: firstDay.toString(),
      submitted: whoHas("submitted"),
      read: whoHas("read"),
      answered: whoHas("answered"),
    };
  });
  const first = weeks.findIndex(({ submitted, read, answered }) => submitted + read + answered > 0);
  return first === -1 ? [] : weeks.slice(first);
}

function startOf(day: Temporal.PlainDate, timeZone: string): number {
  return day.toZonedDateTime(zoneIdOf(timeZone)).epochMilliseconds;
}
