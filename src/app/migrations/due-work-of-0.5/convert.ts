/** Stores who owes what in a course, as 0.5 worked it out from the history of sections, groups and extensions. */
import { z } from "zod";
import type { GradeLock } from "#contributions/gradebook.ts";
import { gradeKey } from "#contributions/grades.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { ConversionTables, Convert } from "#kernel/schema/conversions.ts";
import { allActivitiesIn } from "#slices/activities/activity/rows.ts";
import { topIdOf } from "#slices/activities/activity/visibility.ts";
import { kindOf } from "#slices/activities/kind.ts";
import { commonDates, deadlineOf, shownDates, termsOf } from "#slices/activities/standing/dates.ts";
import { isAfterIn } from "#slices/activities/standing/expected.ts";
import { loadFacts } from "#slices/activities/standing/facts.ts";
import { chanceSince, everEnrolledIds, loadAssigned, loadOwed } from "#slices/courses/api.ts";
import { type Decided, saveObligations } from "#slices/courses/obligations/update.ts";
import type { CoursesTables } from "#slices/courses/tables.ts";
import { saveLock } from "../locks.ts";
import { Changes, loadOldAssigned, type OldAssigned } from "./old-assigned.ts";
import { Extensions, hadChance } from "./old-chance.ts";

const ownersPerStep = 50;

const Input = z.object({ changes: Changes, extensions: Extensions });

interface Step {
  readonly courseId: string;
  readonly old: OldAssigned;
  readonly extensions: z.output<typeof Extensions>;
  readonly ownerIds: readonly string[];
}

export const convert: Convert = async (school, { item_id: courseId, input, cursor }) => {
  const { database, now } = school;
  const { changes, extensions } = Input.parse(input);
  const db = tablesOf<CoursesTables>(database);
  const sets = await db.selectFrom("group_sets").selectAll().where("course_id", "=", courseId).execute();
  if (changes.length + extensions.length + sets.length === 0) return null;
  // Choosing no group had no consequences until now.
  for (const { id, sign_up, sign_up_until: until } of cursor === null ? sets : []) {
    const sign_up_periods = sign_up && (until ?? Infinity) > now ? [{ from: now, until }] : [];
    await db.updateTable("group_sets").set({ sign_up_periods }).where("id", "=", id).execute();
  }
  const groups = db
    .selectFrom("course_groups")
    .select("id")
    .where("group_set_id", "in", ["", ...sets.map(({ id }) => id)]);
  // Groups come first, because their members also have their dates.
  const owners = [
    ...(await groups.execute()).map(({ id }) => `group ${id}`),
    ...(await everEnrolledIds(database, courseId)).map((id) => `student ${id}`),
  ];
  const left = owners.filter((each) => each > (cursor ?? "")).sort();
  const next = left.slice(0, ownersPerStep);
  const idsOf = (kind: string) =>
    next.flatMap((each) => (each.startsWith(kind) ? each.slice(kind.length) : []));
  const step = { courseId, extensions, old: await loadOldAssigned(database, courseId, changes) };
  await convertGroups(database, { ...step, ownerIds: idsOf("group ") });
  await convertStudents(school, { ...step, ownerIds: idsOf("student ") });
  return left.length > ownersPerStep ? (next.at(-1) ?? null) : null;
};

/** The assignees to store: none if they are the same today. */
const keptIds = (assigneeIds: readonly string[], today: readonly string[]) =>
  assigneeIds.length > 0 &&
  new Set(assigneeIds).symmetricDifference(new Set(today)).size > 0 && { assigneeIds };

async function convertGroups(database: Database, { courseId, old, ownerIds }: Step): Promise<void> {
  const assigned = await loadAssigned(database, [courseId]);
  const decided = [...assigned.ids].flatMap((id) =>
    ownerIds.map((ownerId) => ({
      id,
      ownerId,
      obligation: { ...keptIds(old.sharedAssigneeIds(id, ownerId), assigned.assigneeIds(id, ownerId)) },
    })),
  );
  await saveObligations(database, courseId, decided);
}

async function convertStudents(
  school: Parameters<Convert>[0],
  { courseId, old, extensions, ownerIds }: Step,
): Promise<void> {
  const { database, slices, now } = school;
  const activities = await allActivitiesIn(database, [courseId]);
  const assigned = await loadAssigned(database, [courseId]);
  const owedBy = await loadOwed(database, activities, ownerIds);
  const rows = await loadFacts(school, activities, ownerIds);
  const facts = new Map(rows.map((row) => [gradeKey(row.activity_id, row.owner_id), row]));
  const leftUntil = await lastMoveIn04(database, courseId);
  const decided: Decided[] = [];
  for (const studentId of ownerIds) {
    for (const id of assigned.ids.difference(new Set(activities.map((row) => row.id)))) {
      const obligation = {
        ...keptIds(old.sharedAssigneeIds(id, studentId), assigned.assigneeIds(id, studentId)),
      };
      decided.push({ id, ownerId: studentId, obligation });
    }
    const current = old.current.filter((row) => row.person_id === studentId);
    const former = old.former.filter((row) => row.person_id === studentId);
    for (const activity of activities) {
      const { id, group_set_id: setId } = activity;
      const kind = kindOf(slices, activity);
      const owed = owedBy(activity, studentId);
      const done = facts.get(gradeKey(id, studentId));
      const ownerId = setId === null ? studentId : owed.groupId;
      const groupId = done?.group_id ?? owed.groupId;
      const assigneeIds = old.sharedAssigneeIds(id, groupId ?? studentId);
      const relevant = extensions.filter(({ scope_id }) => scope_id === id || scope_id === courseId);
      const granted = relevant.filter((row) => row.until === null && row.owner_id === (groupId ?? studentId));
      const { dates } = termsOf(kind, activity, assigned.datesOfAssignees(id, assigneeIds), granted);
      const deadline = deadlineOf(shownDates(kind, activity, dates)) ?? Number.MAX_SAFE_INTEGER;
      const isAfter = isAfterIn({ kind, activity });
      const hasChanceSince = (since: number) => !isAfter(chanceSince({ ...owed, since }, deadline), deadline);

      const isNew = old.sharedAssigneeIds(id, studentId).length === 0 && assigned.isFor(id, studentId);
      const gotAt = isNew ? Infinity : old.since(topIdOf(activity), studentId);
      const wasOwed = hadChance(
        {
          ...{ kind, activity, assigned: old, extensions: relevant, studentId, ownerId, isAfter },
          allDates: assigned.allDates(id, commonDates(activity)),
          inGroupSince: current.find((row) => row.group_set_id === setId)?.since ?? 0,
          formerGroups: former.filter((row) => row.group_set_id === setId),
          since: Math.max(owed.enrolledSince, gotAt),
          absences: owed.absences,
        },
        leftUntil,
      );
      let since = Math.max(gotAt, owed.usualSince);
      if (deadline < now && activity.due_after_ms === null && wasOwed !== hasChanceSince(since)) {
        since = wasOwed ? 0 : now;
        // They missed the deadline of a group that they have left, and could never have met their current one.
        if (wasOwed && !hasChanceSince(0) && !done?.is_started)
          await saveLock(
            database,
            { column_id: id, student_id: studentId, course_id: courseId },
            stillMissing,
          );
      }
      const sectionIds = old.keptSections(id, studentId);
      const obligation = {
        ...keptIds(assigneeIds, assigned.assigneeIds(id, studentId, groupId)),
        ...(since !== owed.usualSince && { since: since === Infinity ? null : since }),
        ...(sectionIds && { sectionIds }),
      };
      decided.push({ id, ownerId: studentId, obligation });
    }
  }
  await saveObligations(database, courseId, decided);
}

const stillMissing: GradeLock = {
  reason: "team",
  hundredths: null,
  latePercent: 0,
  lateDays: 0,
  isMissing: true,
  gradedAt: null,
  givenHundredths: null,
};

/** The last time that a student left a group in 0.4. `grades/0012` has saved it for its own conversion, which comes next. */
async function lastMoveIn04(database: Database, courseId: string): Promise<number> {
  const row = await tablesOf<ConversionTables>(database)
    .selectFrom("conversions")
    .select("input")
    .where("name", "=", "grades-of-0.4")
    .where("item_id", "=", courseId)
    .executeTakeFirst();
  return Number(row?.input.leftUntil ?? 0);
}
