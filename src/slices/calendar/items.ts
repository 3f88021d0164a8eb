/** Collects everything with a date that someone may see in a period, from all slices. */

import type { Kysely } from "kysely";
import type { Time } from "#base/time.ts";
import { calendarDates, type DatedThing, dateKinds } from "#contributions/calendar.ts";
import type { AttendedCourse } from "#contributions/membership.ts";
import type { Subject } from "#contributions/subject.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { attendedCourses, onlyAssigned } from "#slices/courses/api.ts";
import type { CalendarItem } from "./schema.ts";
import type { CalendarTables } from "./tables.ts";

export interface Stretch {
  readonly from: number;
  readonly to: number;
  readonly limit: number;
  /** Decides what a person can see. */
  readonly now: Time;
}

export interface Gathered {
  readonly courses: readonly AttendedCourse[];
  /** By start time, up to the limit. */
  readonly items: readonly CalendarItem[];
  /** False if there were more items than the limit. */
  readonly isComplete: boolean;
}

/** The items of the actor's courses, or of one course, that start in the period or extend into it. */
export async function gatherItems(
  {
    db,
    actor,
    slices,
  }: { readonly db: Kysely<CalendarTables>; readonly actor: Actor; readonly slices: Contributors },
  stretch: Stretch,
  courseId?: string,
): Promise<Gathered> {
  const courses = await attendedCourses(db, actor, courseId);
  if (courses.length === 0) return { courses, items: [], isComplete: true };
  // One more than we return, to know whether there are more.
  const more = { ...stretch, limit: stretch.limit + 1 };
  const found = [
    ...(await eventItems(db, courses, more)),
    ...(await gather(calendarDates.of(slices), async ({ about, between }) => {
      const things = await between({ database: db, actor, slices, courses, ...more });
      const items = (await onlyAssigned({ database: db, actor }, things)).flatMap((thing) =>
        itemsOf(thing.about ?? about, thing, stretch),
      );
      // Removes duplicates, because sections can differ in one date and share another.
      return [
        ...new Map(items.map((item) => [`${item.kind} ${item.subjectId} ${item.startsAt}`, item])).values(),
      ];
    })),
  ].sort((a, b) => a.startsAt - b.startsAt || (a.subjectId < b.subjectId ? -1 : 1));
  return { courses, items: found.slice(0, stretch.limit), isComplete: found.length <= stretch.limit };
}

async function eventItems(
  db: Kysely<CalendarTables>,
  courses: readonly AttendedCourse[],
  { from, to, limit }: Stretch,
): Promise<CalendarItem[]> {
  const rows = await db
    .selectFrom("calendar_events")
    .selectAll()
    .where(
      "course_id",
      "in",
      courses.map(({ courseId }) => courseId),
    )
    .where("removed_at", "is", null)
    .where("starts_at", "<", to)
    .where("ends_at", ">=", from)
    .orderBy("starts_at")
    .limit(limit)
    .execute();
  return rows.map((row) => ({
    kind: "event",
    subjectId: row.id,
    courseId: row.course_id,
    title: row.title,
    place: row.place,
    note: row.note,
    startsAt: row.starts_at,
    endsAt: row.ends_at,
    isDraft: false,
    inSeries: row.series_id !== "",
    version: row.version,
    updatedAt: row.updated_at,
    subjectKind: "event",
    path: null,
  }));
}

/** An item for each of the thing's dates in the period. */
function itemsOf(about: Subject, thing: DatedThing, { from, to }: Stretch): CalendarItem[] {
  const { id, courseId, title, isDraft, version, updatedAt } = thing;
  return dateKinds.flatMap((kind) => {
    const startsAt = thing.dates[kind] ?? null;
    const { endsAt = null } = thing;
    if (startsAt === null || (endsAt ?? startsAt) < from || startsAt >= to) return [];
    return {
      kind,
      subjectId: id,
      courseId,
      title,
      place: "",
      note: "",
      startsAt,
      endsAt,
      isDraft,
      inSeries: false,
      version,
      updatedAt,
      subjectKind: about.kind,
      path: about.path(thing),
    };
  });
}
