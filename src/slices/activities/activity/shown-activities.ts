/** Activities as lists and headers show them: with a student's own standing, or with counts for staff. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { lookUp } from "#base/look-up.ts";
import { gradebookFacts } from "#contributions/gradebook.ts";
import type { Asking } from "#contributions/subject.ts";
import { gather } from "#kernel/contributions/point.ts";
import { pageFields, pageOf, pageOfList } from "#kernel/declare/paging.ts";
import type { InCourse } from "#slices/courses/api.ts";
import {
  belongsToCourse,
  courseIdField,
  courseTimeZone,
  isLimited,
  loadStaffDates,
  studies,
  teaches,
} from "#slices/courses/api.ts";
import type { ActivityCommand, ActivityKind } from "../kind.ts";
import {
  acceptsLateWork,
  canBeDraft,
  canBeDuplicated,
  isPlaceable,
  kindOf,
  kindsOf,
  pathsOf,
} from "../kind.ts";
import { seesActivity } from "../policy.ts";
import { activityIdField, CourseActivity, type ExtensionPart } from "../schema.ts";
import { loadGradeSteps } from "../standing/counted-grade.ts";
import { countWork } from "../standing/counts.ts";
import { deadlineOf, settableDates, usualDates } from "../standing/dates.ts";
import { ownStandings } from "../standing/load-standings.ts";
import { lateDeductionIn } from "../standing/standing.ts";
import type { ActivityRow } from "../tables.ts";
import { operation } from "../tables.ts";
import { workSeenBy } from "./course-work.ts";
import { discussedWork } from "./discussed-work.ts";
import { lateSettingsOf, shownDeduction } from "./late-settings.ts";
import { loadSuggestedOriginals, replacementsIn } from "./replacements.ts";
import { activitiesIn, allActivitiesIn, anyActivitiesById, dueKey } from "./rows.ts";
import { loadIsInHiddenModule, withParents } from "./visibility.ts";

/** What an extension can give in this activity. */
export function extensionParts(kind: ActivityKind): ExtensionPart[] {
  if (kind.extensions !== undefined) return [...kind.extensions.parts];
  if (kind.isInPerson) return [];
  return kind.dates.filter((name) => name !== "opensAt");
}

/** Describes activities of one course that the actor may know of. */
export async function shownActivities(
  asking: Asking,
  found: InCourse,
  rows: readonly ActivityRow[],
): Promise<CourseActivity[]> {
  const { database, slices } = asking;
  const { courseId, access } = found;
  const isStaff = teaches(access);
  const byId = await withParents(database, rows);
  const standingIn = studies(access) ? await ownStandings(asking, rows) : null;
  // In a small section, a count would tell who has answered an anonymous survey.
  const isCounted = ({ isOnlyColumn, isParticipation }: ActivityKind) =>
    !isOnlyColumn && !(isParticipation && isLimited(access));
  const counted = rows.filter((row) => isStaff && row.deleted_at === null && isCounted(kindOf(slices, row)));
  const counts = await countWork(asking, found, counted);
  const staffDatesOf = await loadStaffDates(database, [found]);
  const isInHiddenModule = await loadIsInHiddenModule(database, rows);
  const timeZone = await courseTimeZone(database, courseId);
  const [gradebook] = gradebookFacts.of(slices);
  const categoryOf = await gradebook?.loadCategoryOf(database, courseId);
  const stepsOf = await loadGradeSteps(asking, standingIn ? rows : []);
  const replacements = replacementsIn(isStaff ? await activitiesIn(database, [courseId]) : []);
  const suggestedOriginalOf = await loadSuggestedOriginals(database, isStaff ? rows : []);
  const discussedIds = await gather(discussedWork.of(slices), (find) =>
    find(
      database,
      courseId,
      rows.map(({ id }) => id),
    ),
  );
  const undatedIds = await gather(
    isStaff ? [...new Set(rows.map((row) => kindOf(slices, row)))] : [],
    async (kind) => (await kind.undatedIds?.(database, courseId)) ?? [],
  );
  return rows.map((row) => {
    const isDated = !undatedIds.includes(row.id);
    const original = suggestedOriginalOf(row);
    const kind = kindOf(slices, row);
    const own = standingIn?.(row);
    const { opensAt, dueAt, closesAt } = own ?? usualDates(kind, row, lookUp(byId, row.parent_id));
    const steps = own === undefined ? null : stepsOf(row, own);
    const category = categoryOf?.(row);
    return {
      activityId: row.id,
      courseId,
      kind: row.kind,
      parentId: row.parent_id,
      title: row.title,
      ...pathsOf(kind, row),
      isPublished: row.published,
      isExam: row.is_exam,
      isDiscussion: discussedIds.includes(row.id),
      isInPerson: kind.isInPerson === true,
      isPlaced: row.module_id !== null,
      moduleId: row.module_id || null,
      isInHiddenModule: isInHiddenModule(row),
      opensAt,
      dueAt,
      closesAt,
      assignedDates: staffDatesOf(row, settableDates(kind, row)),
      groupSetId: row.group_set_id,
      isGraded: row.graded,
      pointsMax: row.points_max_hundredths / 100,
      categoryId: category?.categoryId ?? null,
      countsInTotal: row.graded && row.in_total && category?.isWeightless !== true,
      ...lateSettingsOf(row),
      replaces: replacements.get(row.id) ?? null,
      suggestedOriginal: original === undefined ? null : { activityId: original.id, title: original.title },
      can: {
        dates: isDated ? [...kind.dates] : [],
        extension: isDated ? extensionParts(kind) : [],
        publish: canBeDraft(kind),
        duplicate: canBeDuplicated(kind, row),
        place: isPlaceable(kind, row),
        acceptLateWork: acceptsLateWork(kind, row),
      },
      mine:
        own === undefined || own.isConcealed
          ? null
          : {
              state: own.state,
              points: steps?.points ?? null,
              steps,
              isAdjusted: own.isOverride || steps?.isCurved === true,
              ...shownDeduction(own.isOverride ? undefined : lateDeductionIn(own)),
              isExtended: own.isExtended,
              isColumnHidden: row.graded && !row.posted,
              isExcused: own.isExcused && row.posted,
            },
      counts: counts.get(row.id) ?? null,
      deletedAt: row.deleted_at,
      timeZone,
      version: row.version,
    };
  });
}

/** One activity as it is now, after a command. */
export async function shownActivity(command: ActivityCommand, id: string): Promise<CourseActivity> {
  const rows = [...(await anyActivitiesById(command.tx, [id])).values()];
  const [shown] = await shownActivities({ ...command, database: command.tx }, command.found, rows);
  return present(shown, "the activity was just saved");
}

export const listActivities = operation({
  name: "activities.listActivities",
  grpcMethod: "ListCourseActivities",
  summary:
    "Lists a course's work of all kinds by due date, with your own standing or, for staff, with counts.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    isDeleted: z
      .boolean()
      .default(false)
      .meta({ description: "Lists the trash instead. Only staff have one." }),
    ...pageFields,
  }),
  output: pageOf(CourseActivity),
  policy: belongsToCourse,
  async handle({ input, found, actor, db, now, slices }) {
    const asking = { database: db, actor, now, slices };
    const rows = input.isDeleted ? await trashOf(asking, found) : await listedTo(asking, found);
    const { items, nextCursor } = pageOfList(rows, input);
    return { items: await shownActivities(asking, found, items), nextCursor };
  },
});

/** Students only have the columns that they see in their grades. */
async function listedTo(asking: Asking, { courseId, access }: InCourse): Promise<ActivityRow[]> {
  const seen = (await workSeenBy(asking, courseId)).filter(
    (row) => teaches(access) || !row.declared.isOnlyColumn || (row.graded && row.posted),
  );
  const standingIn = studies(access) ? await ownStandings(asking, seen) : null;
  const byId = new Map(seen.map((row) => [row.id, row]));
  const keyed = seen.map((row) => {
    const dates = standingIn?.(row) ?? usualDates(row.declared, row, lookUp(byId, row.parent_id));
    return { row, key: dueKey(deadlineOf(dates)) };
  });
  return keyed
    .sort((one, other) => one.key - other.key || (one.row.id < other.row.id ? -1 : 1))
    .map(({ row }) => row);
}

/** Latest first. What was deleted with its parent comes back with it, so it isn't listed. */
async function trashOf({ database, slices }: Asking, { courseId, access }: InCourse): Promise<ActivityRow[]> {
  const all = teaches(access) ? await allActivitiesIn(database, [courseId]) : [];
  const isThere = (id: string | null) =>
    id === null || all.some((row) => row.id === id && row.deleted_at === null);
  return all
    .filter((row) => row.deleted_at !== null && isThere(row.parent_id) && kindsOf(slices).has(row.kind))
    .sort((one, other) => (other.deleted_at ?? 0) - (one.deleted_at ?? 0));
}

export const getActivity = operation({
  name: "activities.getActivity",
  summary:
    "Returns what an activity of any kind has: its dates, points and category, and your standing in it.",
  kind: "read",
  input: z.strictObject({ activityId: activityIdField }),
  output: CourseActivity,
  policy: seesActivity,
  async handle({ found, actor, db, now, slices }) {
    const [shown] = await shownActivities({ database: db, actor, now, slices }, found, [found.row]);
    return present(shown, "one row makes one activity");
  },
});
