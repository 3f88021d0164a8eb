/** Where people come across classes: on the home page and the calendar, in search and in notifications. */

import { calendarDates } from "#contributions/calendar.ts";
import { liveNow } from "#contributions/live-now.ts";
import type { AttendedCourse } from "#contributions/membership.ts";
import { notification } from "#contributions/notifications.ts";
import { courseParts } from "#contributions/parts.ts";
import type { Subject, Viewing } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { editionOf, idsOf, type SourceChange, searchable } from "#kernel/declare/indexed-source.ts";
import { actsOn, type ThingKind } from "#kernel/declare/things.ts";
import { audienceOfCourse, loadAccessByCourse, onlyAssigned, takesPart } from "#slices/courses/api.ts";
import { classesByIds, selectClasses } from "./class/classes.ts";
import { getClass } from "./class/get-class.ts";
import { updateClass } from "./class/update-class.ts";
import { classCreated, classDeleted, classStarted, classUpdated } from "./events.ts";
import { classDurationMsMax } from "./schema.ts";
import type { ClassRow, LiveClassesTables } from "./tables.ts";

const kind = "live_class";

async function seenClasses({ database, actor }: Viewing, ids: readonly string[]): Promise<ClassRow[]> {
  const rows = await onlyAssigned({ database, actor }, await classesByIds(database, ids));
  const courseIds = rows.map((row) => row.course_id);
  const accessByCourse = await loadAccessByCourse(database, actor, courseIds);
  return rows.filter((row) => takesPart(accessByCourse.get(row.course_id) ?? { kind: "outsider" }));
}

const named = (row: ClassRow) => ({ title: row.title, courseId: row.course_id });
const edition = (row: ClassRow) => editionOf(row.title, row.description);
const joinableIds = (courses: readonly AttendedCourse[]) =>
  courses.filter(({ access }) => takesPart(access)).map(({ courseId }) => courseId);

export const classSubject: Subject = {
  kind,
  keepsTitle: true,
  path: ({ courseId, id }) => `/courses/${courseId}/live-classes/${id}`,
  seenBy: async (viewing, ids) =>
    new Map((await seenClasses(viewing, ids)).map((row) => [row.id, named(row)])),
};

export const classThing: ThingKind = {
  kind,
  named: async (database, ids) =>
    new Map((await classesByIds(database, ids)).map((row) => [row.id, named(row)])),
};

/** One query, on an index that finds only live classes. */
const classesLiveNow = liveNow({
  about: classSubject,
  async inCourses(database, courses) {
    const courseIds = joinableIds(courses);
    if (courseIds.length === 0) return [];
    return tablesOf<LiveClassesTables>(database)
      .selectFrom("live_classes")
      .select(["id", "course_id as courseId", "title"])
      .where("course_id", "in", courseIds)
      .where("live_since", ">", 0)
      .execute();
  },
});

const datedClasses = calendarDates({
  about: classSubject,
  async between({ database, courses, from, to, limit }) {
    const courseIds = joinableIds(courses);
    if (courseIds.length === 0) return [];
    const rows = await selectClasses(database)
      .where("course_id", "in", courseIds)
      .where("starts_at", ">=", from - classDurationMsMax)
      .where("starts_at", "<", to)
      .where("ends_at", ">=", from)
      .orderBy("starts_at")
      .limit(limit)
      .execute();
    return rows.map((row) => ({
      id: row.id,
      ...named(row),
      isDraft: false,
      dates: { meeting: row.starts_at },
      endsAt: row.ends_at,
      version: row.version,
      updatedAt: row.updated_at,
    }));
  },
});

/** What was said in a class is found through its notes. */
const indexedClasses = searchable({
  kind,
  path: classSubject.path,
  changed: on([classCreated, classUpdated, classDeleted], ({ classId }) => classId),
  idsAfter: idsOf<LiveClassesTables>()("live_classes"),
  async changes(database, ids) {
    const rows = new Map((await classesByIds(database, ids)).map((row) => [row.id, row]));
    return ids.map((sourceId): SourceChange => {
      const row = rows.get(sourceId);
      if (row === undefined) return { kind, sourceId, change: "remove" };
      return {
        kind,
        sourceId,
        change: "replace",
        part: "about",
        audiences: [audienceOfCourse(row.course_id)],
        entries: [{ place: "", title: row.title, heading: "", body: row.description }],
        edition: edition(row),
      };
    });
  },
  readable: async (viewing, ids) =>
    new Map(
      (await seenClasses(viewing, ids)).map((row) => [row.id, { ...named(row), edition: edition(row) }]),
    ),
});

async function hasClasses(database: Database, courseId: string): Promise<boolean> {
  const first = selectClasses(database).clearSelect().select("id").where("course_id", "=", courseId).limit(1);
  return (await first.executeTakeFirst()) !== undefined;
}

export const liveClassesContributions = [
  classesLiveNow,
  datedClasses,
  indexedClasses,
  courseParts(async (database, courseId) => ({ classes: await hasClasses(database, courseId) })),
  notification({
    kind: "class_started",
    about: classSubject,
    when: on([classStarted], ({ courseId, classId: id }) => ({ courseId, id, to: { roles: ["student"] } })),
    mail: "at_once",
    line: (title) => `A live class has started: ${title}`,
    because: "you're a student in the course",
  }),
  actsOn({
    kind,
    acts: [
      { act: "see", operation: getClass, input: ({ id }) => ({ classId: id }) },
      { act: "change", operation: updateClass, input: ({ id }) => ({ classId: id, version: 1 }) },
    ],
  }),
];
