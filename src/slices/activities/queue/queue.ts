/** Whose work waits for a grader. An assistant's queue has their own sections, even if they may grade everyone. */
import { present } from "#base/assert.ts";
import type { AttendedCourse } from "#contributions/membership.ts";
import type { School } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { type InCourse, isLimited, sectionIdsByPerson, visibleInWork } from "#slices/courses/api.ts";
import { activitiesIn } from "../activity/rows.ts";
import { kindsOf } from "../kind.ts";
import { loadClass } from "../standing/former-students.ts";
import type { ActivityRow } from "../tables.ts";

/** Whether a student's work in an activity is in the grader's queue, provided that they may see it. */
export type IsInQueue = (activity: ActivityRow, studentId: string) => boolean;

/** The queue of someone in these courses. Instructors, and assistants without a section, get everyone. */
export async function loadQueues(
  database: Database,
  graderId: string,
  courses: readonly AttendedCourse[],
): Promise<IsInQueue> {
  const assisted = courses.filter(({ teaches, manages }) => teaches && !manages);
  const sections = new Map(
    await gather(assisted, async ({ courseId, access }) => {
      const byPerson = await sectionIdsByPerson(database, [courseId]);
      return [[courseId, { byPerson, seesAll: !isLimited(access) }] as const];
    }),
  );
  return (activity, studentId) => {
    const course = sections.get(activity.course_id);
    if (course === undefined) return true;
    const ownIds = course.byPerson.get(graderId) ?? [];
    // A count for one section would tell which pseudonyms are in it, so all anonymous work that they may see counts.
    if (activity.hides_names || (course.seesAll && ownIds.length === 0)) return true;
    return course.byPerson.get(studentId)?.some((id) => ownIds.includes(id)) ?? false;
  };
}

/** The unanswered regrade requests in a queue, by activity, longest waiting first. `path` leads to the oldest one. */
export async function waitingRegradeRequests(
  { database, slices }: School,
  courses: readonly InCourse[],
  isInQueue: IsInQueue,
) {
  const byId = new Map(courses.map((course) => [course.courseId, course]));
  const activities = await activitiesIn(database, [...byId.keys()]);
  const waiting = await gather([...kindsOf(slices)], async ([name, { openRegradeRequests }]) => {
    const ofKind = activities.filter(({ kind }) => kind === name);
    if (openRegradeRequests === undefined || ofKind.length === 0) return [];
    const open = await openRegradeRequests(
      database,
      ofKind.map(({ id }) => id),
    );
    const byActivity = Map.groupBy(open, ({ activityId }) => activityId);
    return gather(
      ofKind.filter(({ id }) => byActivity.has(id)),
      async (activity) => {
        const { course_id: courseId, title } = activity;
        const among = await visibleInWork(database, present(byId.get(courseId), "they teach it"), activity);
        const { isCounted } = await loadClass(database, courseId, among);
        const requests = (byActivity.get(activity.id) ?? []).filter(
          ({ studentId }) => isCounted(activity, studentId) && isInQueue(activity, studentId),
        );
        const [oldest] = requests;
        if (oldest === undefined) return [];
        return [
          { courseId, title, path: oldest.path, count: requests.length, waitingSince: oldest.openedAt },
        ];
      },
    );
  });
  return waiting.sort((one, other) => one.waitingSince - other.waitingSince);
}
