import { z } from "zod";
import { startOfToday, type Time } from "#base/time.ts";
import type { AttendedCourse } from "#contributions/membership.ts";
import { isToldToOthers } from "#kernel/access/view.ts";
import type { Actor, Person } from "#kernel/declare/actor.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import type { OwnWork } from "#slices/activities/api.ts";
import {
  loadQueues,
  ownReader,
  waitingRegradeRequests,
  waitingWork,
  workOfStudent,
} from "#slices/activities/api.ts";
import { attendedCourses, courseIdField } from "#slices/courses/api.ts";
import { timeZonesOf } from "#slices/identity/api.ts";
import { type Courses, courseLabelOf, dueItems, newGrades, newsItemOf } from "./due-items.ts";
import { type NewsItem, newsMax, recentMax, Today, waitingMax } from "./schema.ts";
import {
  cardsToReview,
  liveThings,
  newThings,
  type Sources,
  startedReading,
  waitingQuestions,
} from "./sources.ts";
import { operation } from "./tables.ts";
import { isNewVisit, newsSince } from "./visits.ts";

/**
 * Returns the home page: what is due, what is new, where you left off, and what instructors have to do. Reads one
 * snapshot with a fixed number of queries, and a few for each course with suggested cards. It changes nothing; `recordVisit` records the visit.
 * Archived courses are left out.
 */
export const getToday = operation({
  name: "progress.getToday",
  summary:
    "Returns what is due, what is new since your last visit, where you stopped reading, and what is waiting for you.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField.optional().meta({ description: "Only this course." }) }),
  output: Today,
  policy: signedIn,
  underView: "narrowed",
  async handle({ input, actor, db, now, slices }) {
    const sources = { db, slices };
    const person = personOf(actor);
    const all = (await attendedCourses(db, actor)).filter(
      (course) =>
        !course.isArchived &&
        isShown(actor, course) &&
        (input.courseId ?? course.courseId) === course.courseId,
    );
    const courses = new Map(all.map((course) => [course.courseId, course]));
    const studied = all.filter(({ studies }) => studies).map(({ courseId }) => courseId);
    const teaching = all.filter(({ teaches }) => teaches);
    const taught = teaching.map(({ courseId }) => courseId);
    const timeZone = (await timeZonesOf(db, [person.personId])).get(person.personId) ?? "UTC";
    const visit = isToldToOthers(person)
      ? undefined
      : await db
          .selectFrom("today_visits")
          .select(["since_at", "seen_at"])
          .where("person_id", "=", person.personId)
          .executeTakeFirst();
    const since = newsSince(visit, now);
    const reading = await startedReading(sources, {
      actor: person,
      courseIds: studied,
      limit: recentMax,
      now,
    });
    const looking = { database: db, slices, now };
    const isInQueue = await loadQueues(db, person.personId, all);
    const grading = (await waitingWork(looking, all, isInQueue)).slice(0, waitingMax);
    const requests = (await waitingRegradeRequests(looking, teaching, isInQueue)).slice(0, waitingMax);
    const asked = { personId: person.personId, courseIds: studied, reader: ownReader(actor) };
    const work = (await workOfStudent(looking, asked)).filter(({ isConcealed }) => !isConcealed);
    const threads = await waitingQuestions(sources, taught, waitingMax);
    return {
      studies: studied.length > 0,
      teaches: taught.length > 0,
      timeZone,
      now: startOfToday(now, timeZone),
      live: (await liveThings(sources, actor, all)).map(({ courseId, title, path }) => ({
        title,
        path,
        ...courseLabelOf(courses, courseId),
      })),
      due: dueItems(work, courses, { now, timeZone }),
      news: await newsItems(sources, person, courses, { studied, since, now, work }),
      newsSince: since,
      recordsVisit: person.view === undefined && isNewVisit(visit, now),
      reading: reading.map(({ id, ...one }) => ({
        ...one,
        materialId: id,
        ...courseLabelOf(courses, one.courseId),
      })),
      grading: grading.map(({ id, ...one }) => ({
        ...one,
        assignmentId: id,
        ...courseLabelOf(courses, one.courseId),
      })),
      regradeRequests: requests.map((one) => ({ ...one, ...courseLabelOf(courses, one.courseId) })),
      threads: threads.map(({ id, ...one }) => ({
        ...one,
        threadId: id,
        ...courseLabelOf(courses, one.courseId),
      })),
      cards: (await cardsToReview(sources, taught)).map((one) => ({
        ...one,
        ...courseLabelOf(courses, one.courseId),
      })),
    };
  },
});

/** People who view one course as a student only see that course. */
function isShown(actor: Actor, { courseId }: AttendedCourse): boolean {
  const viewed = actor.kind === "person" ? (actor.view?.courseId ?? null) : null;
  return viewed === null || viewed === courseId;
}

async function newsItems(
  sources: Sources,
  person: Person,
  courses: Courses,
  {
    studied: courseIds,
    since,
    now,
    work,
  }: {
    readonly studied: readonly string[];
    readonly since: number;
    readonly now: Time;
    readonly work: readonly OwnWork[];
  },
): Promise<NewsItem[]> {
  const limit = newsMax;
  const attended = [...courses.values()].filter(({ courseId }) => courseIds.includes(courseId));
  const things = await newThings(sources.slices, {
    database: sources.db,
    actor: person,
    courses: attended,
    since,
    limit,
    now,
  });
  return [...things.map((thing) => newsItemOf(courses, thing)), ...newGrades(work, courses, since)]
    .sort((one, other) => other.at - one.at || (one.subjectId < other.subjectId ? -1 : 1))
    .slice(0, newsMax);
}
