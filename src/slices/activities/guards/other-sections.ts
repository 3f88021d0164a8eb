/**
 * An assistant who is limited to their sections must leave the others alone. After each command, other students have the same
 * work, keys, groups and grades. So it doesn't matter whether the command names them, or gets there through a module or a pool.
 */

import { isDeepStrictEqual } from "node:util";
import { gradebookFacts } from "#contributions/gradebook.ts";
import type { Asking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { changeGuards } from "#kernel/access/guards.ts";
import { gather } from "#kernel/contributions/point.ts";
import { refusalOfDecision } from "#kernel/declare/policy.ts";
import type { InCourse } from "#slices/courses/api.ts";
import {
  denyWholeCourse,
  isLimited,
  loadAssigned,
  loadCourseAccess,
  loadIsOwn,
  membershipsIn,
  ownActivityIds,
  permittedCourses,
  studentIdsOf,
  visibleStudents,
} from "#slices/courses/api.ts";
import { workInCourse } from "../activity/course-work.ts";
import { loadVisibility, topIdOf } from "../activity/visibility.ts";
import { extensionsIn } from "../extensions/extensions.ts";
import { isDue } from "../kind.ts";
import { isStarted } from "../standing/facts.ts";
import type { ActivitiesTables } from "../tables.ts";
import { loadComparing, loadContents } from "./work-contents.ts";

const denyEffect = {
  ...denyWholeCourse,
  message:
    "This would change the work, answer keys, groups or grades of students outside your sections. Ask an instructor.",
};

export const otherSectionsGuard = changeGuards(async (permission, question, { leavesWorkAlone }) => {
  const { database, actor } = question;
  const { activityId }: { readonly activityId?: string } = permission.found ?? {};
  if (permission.isAssigned || (leavesWorkAlone && activityId === undefined)) return [];
  return gather(await permittedCourses(permission, question, isLimited), async (courseId) => {
    const found = { courseId, access: await loadCourseAccess(database, actor, courseId) };
    const ownIds = new Set(await visibleStudents(database, found));
    const load = async () =>
      leavesWorkAlone && activityId !== undefined
        ? gradesOfOthers(database, ["activity_id", activityId], ownIds)
        : [
            await workOfOthers(question, found),
            await termsOfOthers(question, courseId, ownIds),
            await gradesOfOthers(database, ["course_id", courseId], ownIds),
          ];
    const before = await load();
    return [
      async () => {
        if (!isDeepStrictEqual(before, await load())) throw refusalOfDecision(denyEffect);
      },
    ];
  });
});

/** All work that isn't just for the assistant's sections, drafts included, with the dates of everyone else. */
async function workOfOthers(asking: Asking, found: InCourse) {
  const { database } = asking;
  const { courseId } = found;
  const ownIds = await ownActivityIds(database, found);
  const isOwn = await loadIsOwn(database, found);
  // A live game without points is for the room in which it's played.
  const work = (await workInCourse(asking, courseId)).filter(
    (each) =>
      !ownIds.includes(topIdOf(each)) &&
      (!each.declared.showsKeys || each.graded || isDue(each.declared, each)),
  );
  const isVisible = await loadVisibility(database, work);
  const assigned = await loadAssigned(database, [courseId], []);
  const ids = work.map(({ id }) => id);
  return [
    await gather(work, async (each) => {
      const { declared, version, updated_at, updated_by, module_id, place, facts_cursor, ...settings } = each;
      const dates = assigned.all(each.id, (assignee) => !isOwn(assignee)).map((own) => JSON.stringify(own));
      // Hidden work gets a column for everyone once a student has started it.
      const isHiddenAndStarted = each.graded && !isVisible(each) && (await isStarted(asking, each));
      return [[settings, isVisible(each), isHiddenAndStarted, dates.sort()]];
    }),
    await loadContents(await loadComparing(asking, courseId), courseId, ids),
  ];
}

/** The groups, extensions and gradebook entries of the students outside the assistant's sections. */
async function termsOfOthers({ database, slices }: Asking, courseId: string, ownIds: ReadonlySet<string>) {
  const studentIds = (await studentIdsOf(database, courseId)).difference(ownIds);
  const memberships = Map.groupBy(await membershipsIn(database, courseId), (row) => row.group_id);
  const groups = new Map(
    [...memberships].filter(([, members]) => members.some((row) => studentIds.has(row.person_id))),
  );
  const extensions = await extensionsIn(database, [courseId]);
  const cells = await gather(gradebookFacts.of(slices), (gradebook) =>
    gradebook.cells(database, { courseIds: [courseId], studentIds: null }),
  );
  const rows = [
    ...[...groups.values()].flat(),
    ...extensions.filter((row) => studentIds.has(row.owner_id) || groups.has(row.owner_id)),
    ...cells.filter((cell) => studentIds.has(cell.student_id)),
  ];
  return new Set(rows.map((row) => JSON.stringify(row)));
}

/** Sums for each activity, because a large course has 100,000 rows. A change to any one student's row changes them. */
function gradesOfOthers(
  database: Database,
  [column, id]: readonly ["activity_id" | "course_id", string],
  ownIds: ReadonlySet<string>,
) {
  return tablesOf<ActivitiesTables>(database)
    .selectFrom("activity_facts")
    .select(({ fn }) => [
      "activity_id",
      "is_submitted",
      fn.countAll().as("students"),
      fn.count("hundredths").as("graded"),
      fn.count("released_at").as("released"),
      ...(["hundredths", "to_grade", "submitted_at"] as const).map((each) => fn.sum(each).as(each)),
    ])
    .where(column, "=", id)
    .where("owner_id", "not in", ["", ...ownIds])
    .where((row) => row("is_started", "=", true).or("hundredths", "is not", null))
    .groupBy(["activity_id", "is_submitted"])
    .orderBy("activity_id")
    .orderBy("is_submitted")
    .execute();
}
