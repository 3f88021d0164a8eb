/** What is due for one person, most urgent first. */

import type { AttendedCourse } from "#contributions/membership.ts";
import type { NewThing } from "#contributions/news.ts";
import { bucketOf } from "./due.ts";
import { DueBucket, type DueItem, dueMax, type NewsItem } from "./schema.ts";
import { type Sources, type Work, workOfPerson } from "./sources.ts";

export type Courses = ReadonlyMap<string, AttendedCourse>;

export function courseLabelOf(courses: Courses, courseId: string) {
  return { courseId, courseCode: courses.get(courseId)?.code ?? "" };
}

export function newsItemOf(
  courses: Courses,
  { kind, id, courseId, title, at, path }: NewThing & Pick<NewsItem, "kind" | "path">,
): NewsItem {
  return { ...courseLabelOf(courses, courseId), kind, subjectId: id, title, at, path };
}

/** A person's work in these courses that belongs in a list by date. Days are those of `timeZone`. */
export async function dueItems(
  sources: Sources,
  courses: Courses,
  {
    timeZone,
    isShown = () => true,
    ...whose
  }: {
    readonly personId: string;
    readonly courseIds: readonly string[];
    readonly now: number;
    readonly timeZone: string;
    readonly isShown?: (work: Work) => boolean;
  },
): Promise<DueItem[]> {
  const { now } = whose;
  const items = (await workOfPerson(sources, whose)).filter(isShown).flatMap((work): DueItem[] => {
    const isDone = work.receivedAt !== null || work.state === "graded";
    const bucket = work.state === "upcoming" ? null : bucketOf({ ...work, isDone }, { now, timeZone });
    if (bucket === null || (bucket === "overdue" && work.state !== "missing")) return [];
    const { id: assignmentId, kind, path, title, state, dueAt, untilAt, isOwnDate, courseId } = work;
    const zone = courses.get(courseId)?.timeZone ?? "UTC";
    const facts = { assignmentId, title, bucket, state, isDone, dueAt, untilAt, isOwnDate, timeZone: zone };
    return [{ ...courseLabelOf(courses, courseId), ...facts, kind, path }];
  });
  const order = DueBucket.options;
  const last = Number.MAX_SAFE_INTEGER;
  return items
    .sort(
      (one, other) =>
        order.indexOf(one.bucket) - order.indexOf(other.bucket) ||
        Number(one.isDone) - Number(other.isDone) ||
        (one.dueAt ?? last) - (other.dueAt ?? last) ||
        (one.assignmentId < other.assignmentId ? -1 : 1),
    )
    .slice(0, dueMax);
}
