/** Where people come across activities of every kind: on the calendar, in a course's menu, and among a group set's uses. */

import { startOfToday } from "#base/time.ts";
import type { Dates } from "#contributions/assigned.ts";
import { calendarDates, type DatedThing } from "#contributions/calendar.ts";
import { groupSetUses } from "#contributions/course-setup.ts";
import { courseParts } from "#contributions/parts.ts";
import { changedBy, loadStaffDates, takesPart } from "#slices/courses/api.ts";
import { activitiesIn } from "./activity/rows.ts";
import { topIdOf, visibleToStudents } from "./activity/visibility.ts";
import { extensionsIn } from "./extensions/extensions.ts";
import { type ActivityKind, isDue, kindOf, kindsOf } from "./kind.ts";
import { commonDates, shownDates, usualDates } from "./standing/dates.ts";
import { ownStandings } from "./standing/load-standings.ts";
import { anyActivity } from "./standing/reminders.ts";
import type { ActivityRow } from "./tables.ts";

/** Students get their own dates. People who teach get those of each section and student that it's assigned to. */
export const activityDates = calendarDates({
  about: anyActivity,
  async between(question) {
    const { database, actor, courses, from, to } = question;
    const { slices } = question;
    const kinds = kindsOf(slices);
    const byId = new Map(
      courses.filter(({ access }) => takesPart(access)).map((each) => [each.courseId, each]),
    );
    const all = (await activitiesIn(database, [...byId.keys()])).filter((row) => kinds.has(row.kind));
    const isTaught = (row: ActivityRow) => byId.get(row.course_id)?.teaches === true;
    const studied = await visibleToStudents(
      database,
      all.filter((row) => !isTaught(row)),
    );
    const standingIn = await ownStandings(question, studied);
    const staffDatesOf = await loadStaffDates(database, courses);
    const extensions = await extensionsIn(database, [...new Set(studied.map((row) => row.course_id))].sort());

    function datesOf(row: ActivityRow): Dates[] {
      const kind = kindOf(slices, row);
      if (!isTaught(row)) return standingIn(row).isAssigned ? [standingIn(row)] : [];
      const assigned = staffDatesOf(row, commonDates(row));
      const parent = all.find(({ id }) => id === row.parent_id);
      if (row.due_after_ms !== null && !(row.published && parent?.published)) return [];
      return assigned.length === 0
        ? [usualDates(kind, row, parent)]
        : assigned.map((dates) => shownDates(kind, row, dates));
    }

    /** When the activity's dates may last have changed for this person. Subscribed calendars only pick up a new date if this grows. */
    function updatedAt(row: ActivityRow): number {
      const owners = isTaught(row) ? [] : [changedBy(actor), standingIn(row).ownerId];
      const own = extensions.filter(
        (each) => owners.includes(each.owner_id) && [row.id, row.course_id].includes(each.scope_id),
      );
      return Math.max(row.updated_at, ...own.map((each) => each.updated_at));
    }

    // Leaves out work that was only played live: it has ended, but never had dates to show.
    const dated = [...all.filter(isTaught), ...studied].filter(
      (row) => row.ended_at === null || isDue(kindOf(slices, row), row),
    );
    return dated.flatMap((row) =>
      datesOf(row)
        .map((dates) => onCalendar(kindOf(slices, row), dates, byId.get(row.course_id)?.timeZone))
        .filter(({ dates, endsAt }) =>
          Object.values(dates).some((at) => at !== null && (endsAt ?? at) >= from && at < to),
        )
        .map((when) => ({
          about: kindOf(slices, row).about,
          id: row.id,
          parentId: row.parent_id ?? undefined,
          courseId: row.course_id,
          title: row.title,
          isDraft: !row.published,
          version: row.version,
          updatedAt: updatedAt(row),
          ...when,
        })),
    );
  },
});

/** Work that is done in person takes place, and isn't due. If it has a day but no time, it lasts that whole day. */
function onCalendar(
  kind: ActivityKind,
  { opensAt, dueAt, closesAt }: Dates,
  timeZone: string | undefined,
): Pick<DatedThing, "dates" | "endsAt"> {
  if (!kind.isInPerson)
    // The closing date only gets its own item if it isn't the due date.
    return { dates: { available: opensAt, due: dueAt, until: closesAt === dueAt ? null : closesAt } };
  const isWholeDay = dueAt !== null && startOfToday(dueAt + 1, timeZone) === dueAt + 1;
  return isWholeDay
    ? { dates: { exam: startOfToday(dueAt, timeZone) }, endsAt: dueAt }
    : { dates: { exam: dueAt } };
}

/** Hiding a module hides its activities, but not their grades. */
export const activityParts = courseParts(async (database, courseId, slices) => {
  const kinds = kindsOf(slices);
  const all = await activitiesIn(database, [courseId]);
  const isPublished = (id: string) => all.some((row) => row.id === id && row.published);
  const visible = (await visibleToStudents(database, all)).map((row) => kinds.get(row.kind));
  return {
    ...Object.fromEntries(visible.flatMap((kind) => (kind?.part === undefined ? [] : [[kind.part, true]]))),
    work: visible.some((kind) => kind !== undefined && !kind.isOnlyColumn),
    grades: all.some((row) => row.graded && row.published && row.posted && isPublished(topIdOf(row))),
  };
});

/** Only assignments are group work so far. */
export const activitiesOfGroupSet = groupSetUses({
  kind: "assignment",
  using: async (database, { courseId, groupSetId }) =>
    (await activitiesIn(database, [courseId]))
      .filter((row) => row.group_set_id === groupSetId)
      .map(({ id, title }) => ({ id, title })),
});
