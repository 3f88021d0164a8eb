/** What staff see of a whole class: the counts of an activity, and what waits for them. A group's work counts once. */

import { dayMs } from "#base/time-units.ts";
import { gradebookFacts } from "#contributions/gradebook.ts";
import type { AttendedCourse } from "#contributions/membership.ts";
import type { Looking, School } from "#contributions/subject.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { InCourse } from "#slices/courses/api.ts";
import { isLimited, splitByVisibleStudents } from "#slices/courses/api.ts";
import { activitiesIn } from "../activity/rows.ts";
import { kindOf, kindsOf, pathsOf } from "../kind.ts";
import type { IsInQueue } from "../queue/queue.ts";
import type { WorkCounts } from "../schema.ts";
import type { ActivityRow, FactsRow } from "../tables.ts";
import { closingDates } from "./dates.ts";
import { factsOfAll, waitingFacts } from "./facts.ts";
import { loadClass } from "./former-students.ts";
import { loadStandings } from "./load-standings.ts";
import { loadDatesOfAll } from "./reminders.ts";
import type { Standing } from "./standing.ts";

/** The counts of each of `activities`, all of one course, by id. A limited assistant counts their own students. */
export async function countWork(
  looking: Looking,
  found: InCourse,
  activities: readonly ActivityRow[],
): Promise<ReadonlyMap<string, WorkCounts>> {
  const lists = await splitByVisibleStudents(looking.database, found, activities);
  return new Map(await gather(lists, (list) => countAmong(looking, found, list)));
}

async function countAmong(
  looking: Looking,
  found: InCourse,
  {
    activities,
    among,
  }: { readonly activities: readonly ActivityRow[]; readonly among: ReadonlySet<string> | undefined },
): Promise<ReadonlyMap<string, WorkCounts>> {
  const { studentIds, isExpected, isCounted } = await loadClass(looking.database, found.courseId, among);
  const standings = await loadStandings(looking, activities, { studentIds, reader: "counter" });
  const groups = await groupsOfAnonymousWork(looking, activities, studentIds);
  // Whether work that shows its grades on closing needs a release depends on the dates of all sections.
  const mayKnow = (row: ActivityRow) => !isLimited(found.access) || row.grade_release !== "after_close";
  const held = await awaitingRelease(looking, activities.filter(mayKnow));
  const unmatched = await countUnmatched(looking, isLimited(found.access) ? [] : activities);
  return new Map(
    activities.map((activity) => {
      const submitted = new Map<string | null, Standing>();
      const [expected, missing] = [new Set<string | null>(), new Set<string | null>()];
      for (const studentId of studentIds.filter((id) => isCounted(activity, id))) {
        const standing = standings(activity, studentId);
        const { ownerId, isAssigned, isExcused, isMissing } = standing;
        if (standing.isSubmitted) submitted.set(ownerId, together(standing, submitted.get(ownerId)));
        else if (isExpected(activity, studentId) && ownerId !== null && isAssigned && !isExcused) {
          expected.add(ownerId);
          if (isMissing) missing.add(ownerId);
        }
      }
      const owners = groups.get(activity.id) ?? expected.union(submitted);
      const work = [...submitted.values()];
      const withoutStudent = unmatched.get(activity.id) ?? 0;
      // Grades that appear by themselves when the work closes, or never, don't wait for anyone.
      const needsRelease = activity.grade_release === "after_submit" || held.includes(activity);
      const counts = {
        expected: Math.max(owners.size, submitted.size + withoutStudent),
        submitted: submitted.size + withoutStudent,
        late: work.filter(({ isLate }) => isLate).length,
        toGrade: sumOf(work, ({ toGrade }) => toGrade) + withoutStudent,
        toRelease: needsRelease ? work.filter(isUnreleased).length : 0,
        missing: missing.difference(submitted).size,
      };
      // Staff can change one student's dates, so counts that follow dates would reveal who was late with anonymous work.
      return [activity.id, activity.hides_names ? { ...counts, late: 0, missing: 0 } : counts];
    }),
  );
}

const isUnreleased = ({ toGrade, givenHundredths, releasedAt }: Standing) =>
  toGrade === 0 && givenHundredths !== null && releasedAt === null;

/**
 * The groups that have to submit anonymous work, by activity, as staff may know them. A group that has submitted would otherwise
 * still be counted after its members have left, which would tell that it has.
 */
async function groupsOfAnonymousWork(
  looking: Looking,
  activities: readonly ActivityRow[],
  studentIds: readonly string[],
) {
  const anonymous = activities.filter((row) => row.hides_names && row.group_set_id !== null);
  if (anonymous.length === 0) return new Map<string, Set<string>>();
  const standings = await loadStandings(looking, anonymous, { studentIds, reader: "staff" });
  return new Map(
    anonymous.map((activity) => {
      const assigned = studentIds.map((id) => standings(activity, id)).filter(({ isAssigned }) => isAssigned);
      return [activity.id, new Set(assigned.flatMap(({ ownerId }) => ownerId ?? []))];
    }),
  );
}

/** How much work has no student yet, by activity. It's in no section, so limited assistants don't count it. */
async function countUnmatched({ database, slices }: School, activities: readonly ActivityRow[]) {
  return new Map(
    await gather([...Map.groupBy(activities, (row) => kindOf(slices, row))], async ([kind, rows]) => [
      ...((await kind.countUnmatched?.(
        database,
        rows.map(({ id }) => id),
      )) ?? []),
    ]),
  );
}

/** The members of a group can have taken part in different attempts. Its work waits, or is late, if that of any member is. */
function together(one: Standing, other = one): Standing {
  return { ...one, toGrade: Math.max(one.toGrade, other.toGrade), isLate: one.isLate || other.isLate };
}

const sumOf = <Item>(items: readonly Item[], value: (item: Item) => number) =>
  items.reduce((sum, item) => sum + value(item), 0);

/** What there is to grade or release in the courses that someone teaches, longest waiting first. */
export async function waitingWork(
  looking: Looking,
  courses: readonly AttendedCourse[],
  isInQueue: IsInQueue,
) {
  const { database, slices } = looking;
  const taught = new Map(
    courses.filter((course) => course.teaches).map((course) => [course.courseId, course]),
  );
  const kinds = kindsOf(slices);
  const activities = (await activitiesIn(database, [...taught.keys()])).filter(
    (row) => kinds.has(row.kind) && (row.published || kindOf(slices, row).isInPerson),
  );
  const mayRelease = (row: ActivityRow) => taught.get(row.course_id)?.manages === true;
  const held = await awaitingRelease(looking, activities.filter(mayRelease));
  const rows = [
    ...(await waitingFacts(
      looking,
      activities.filter((row) => !held.includes(row)),
    )),
    ...(await factsOfAll(looking, held)),
  ];
  const byActivity = Map.groupBy(rows, (row) => row.activity_id);
  const seesAll = (row: ActivityRow) =>
    !courses.some((each) => each.courseId === row.course_id && isLimited(each.access));
  const unmatched = await countUnmatched(looking, activities.filter(seesAll));
  const hasWork = ({ id }: ActivityRow) => byActivity.has(id) || unmatched.has(id);
  const lists = await gather([...taught.values()], async (course) => {
    const some = activities.filter((row) => row.course_id === course.courseId && hasWork(row));
    return (await splitByVisibleStudents(database, course, some)).map((list) => ({ ...list, course }));
  });
  const waiting = await gather(lists, async ({ course, activities: some, among }) => {
    const { isCounted } = await loadClass(database, course.courseId, among);
    return gather(some, async (activity) => {
      const counted = (byActivity.get(activity.id) ?? []).filter(
        (row) => isCounted(activity, row.owner_id) && isInQueue(activity, row.owner_id),
      );
      // Only the last row of each group is kept below, so rows that wait for a grade are sorted last.
      counted.sort((one, other) => one.to_grade - other.to_grade);
      const work = [...new Map(counted.map((row) => [row.group_id ?? row.owner_id, row])).values()];
      const toGrade = work.filter((row) => row.to_grade > 0);
      const toRelease = work.filter(
        (row) => mayRelease(activity) && row.to_grade === 0 && row.hundredths !== null,
      );
      const withoutStudent = unmatched.get(activity.id) ?? 0;
      if (toGrade.length + toRelease.length + withoutStudent === 0) return [];
      return [
        {
          id: activity.id,
          courseId: activity.course_id,
          kind: activity.kind,
          title: activity.title,
          path: pathsOf(kindOf(slices, activity), activity).gradingPath,
          toGrade: sumOf(toGrade, (row) => row.to_grade) + withoutStudent,
          toRelease: toRelease.length,
          waitingSince: await waitingSince(looking, activity, toGrade.length > 0 ? toGrade : toRelease),
        },
      ];
    });
  });
  return waiting.sort((one, other) => one.waitingSince - other.waitingSince);
}

/** The activities whose grades stay hidden from the whole class until an instructor releases them. */
async function awaitingRelease({ database, slices }: School, activities: readonly ActivityRow[]) {
  const unreleased = activities.filter((row) => row.released_at === null);
  const afterClosing = unreleased.filter((row) => row.grade_release === "after_close");
  const datesOf = await loadDatesOfAll({ database, slices }, afterClosing);
  return [
    ...unreleased.filter((row) => row.grade_release === "on_release"),
    ...afterClosing.filter((row) => closingDates(datesOf(row)).includes(Infinity)),
  ];
}

/**
 * When the oldest of this work came in. Anonymous work waits since the day (UTC) of the first submission. The time of
 * the oldest ungraded one would change with each grade, and so tell when that work came in.
 */
async function waitingSince(
  school: School,
  activity: ActivityRow,
  waiting: readonly FactsRow[],
): Promise<number> {
  const rows = activity.hides_names ? await factsOfAll(school, [activity]) : waiting;
  const times = rows.flatMap((row) => row.submitted_at ?? []);
  const first = times.length === 0 ? activity.updated_at : Math.min(...times);
  return activity.hides_names ? Math.floor(first / dayMs) * dayMs : first;
}

/** What was entered in the gradebook for an activity, for a kind's own list of its students. */
export async function cellsOfActivity({ database, slices }: School, { id, course_id }: ActivityRow) {
  const question = { courseIds: [course_id], studentIds: null, columnId: id };
  return gather(gradebookFacts.of(slices), ({ cells }) => cells(database, question));
}
