/** Loads and saves extensions: more time or attempts for one student or group. */

import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import type { Parameter } from "#kernel/declare/prepared.ts";
import { prepared } from "#kernel/declare/prepared.ts";
import {
  changedBy,
  courseRow,
  groupsByIds,
  keepingObligations,
  loadAssigned,
  membersOfGroup,
  nextVersion,
  roleOf,
  teaches,
} from "#slices/courses/api.ts";
import { anyActivitiesById } from "../activity/rows.ts";
import type { ActivityCommand } from "../kind.ts";
import type { ExtensionPart } from "../schema.ts";
import type { DatedActivity, Timing } from "../standing/dates.ts";
import { termsOf } from "../standing/dates.ts";
import type { ActivitiesTables, ActivityRow, ExtensionRow } from "../tables.ts";

export const timeFactorMax = 10;
export const extraAttemptsMax = 100;

/** What an extension gives. */
export type Extras = Pick<
  ExtensionRow,
  | "opens_at"
  | "due_at"
  | "closes_at"
  | "time_percent"
  | "extra_minutes"
  | "extra_attempts"
  | "extra_late_days"
  | "reason"
>;

export const noExtras: Extras = {
  opens_at: null,
  due_at: null,
  closes_at: null,
  time_percent: null,
  extra_minutes: 0,
  extra_attempts: 0,
  extra_late_days: 0,
  reason: "",
};

/** For a kind whose extensions have rules or events of their own. */
export interface ExtensionRules {
  readonly parts: readonly ExtensionPart[];
  /** Saves one with `saveExtension`. Without an activity, it's for all timed work of the course. */
  set(
    command: ActivityCommand,
    wish: { readonly activity: ActivityRow | null; readonly ownerId: string; readonly extras: Extras },
  ): Promise<{ readonly id: string; readonly warnings: readonly string[] }>;
  /** Removes one with `dropExtension`. */
  remove(command: ActivityCommand, row: ExtensionRow): Promise<void>;
}

/** A query for extensions, for the lists and checks of a kind. */
export const selectExtensions = (database: Database) =>
  tablesOf<ActivitiesTables>(database).selectFrom("extensions").selectAll();

/** All extensions in these courses. A whole class shares this statement. */
export const extensionsIn = oncePerSnapshot(async (database, courseIds: readonly string[]) =>
  courseIds.length === 0 ? [] : selectExtensions(database).where("course_id", "in", courseIds).execute(),
);

/** The late days that students have on top of the course's, by their ids. */
export async function extraLateDaysIn(database: Database, courseId: string): Promise<Map<string, number>> {
  const rows = (await extensionsIn(database, [courseId])).filter((row) => row.extra_late_days > 0);
  return new Map(rows.map((row) => [row.owner_id, row.extra_late_days]));
}

/** A student's extensions in all courses. */
export const extensionsOf = prepared<ActivitiesTables>()((db, p: Parameter<{ ownerId: string }>) =>
  db.selectFrom("extensions").selectAll().where("owner_id", "=", p("ownerId")),
);

/** Replaces the owner's extension for an activity or course, and returns the new row. It checks nothing. */
export async function saveExtension(
  { tx, actor, now, newId, slices }: Pick<ActivityCommand, "tx" | "actor" | "now" | "newId" | "slices">,
  place: Pick<ExtensionRow, "course_id" | "scope_id" | "owner_id">,
  extras: Partial<Extras>,
): Promise<ExtensionRow> {
  const before = (await extensionsOf(tx, { ownerId: place.owner_id })).find(
    (row) => row.scope_id === place.scope_id,
  );
  const version = nextVersion(before ?? { version: 0 }, changedBy(actor), now);
  const changes = { ...noExtras, ...extras, ...version };
  const row = { ...changes, ...place, id: before?.id ?? newId() };
  const db = tablesOf<ActivitiesTables>(tx);
  const save = () =>
    before === undefined
      ? db.insertInto("extensions").values(row).execute()
      : db.updateTable("extensions").set(changes).where("id", "=", row.id).execute();
  // A deadline that has already passed only forgives lateness. No one owes work because of it.
  if ((row.due_at ?? row.closes_at ?? Infinity) < now) {
    const studentIds = await studentsOfOwner(tx, row.owner_id);
    const change = { courseId: row.course_id, only: { activityId: row.scope_id }, studentIds };
    await keepingObligations({ tx, slices, now }, change, save);
  } else await save();
  return row;
}

/** Removes an extension. It checks nothing. */
export async function dropExtension(tx: Database, row: ExtensionRow): Promise<void> {
  await tablesOf<ActivitiesTables>(tx).deleteFrom("extensions").where("id", "=", row.id).execute();
}

/** Moves the closing dates of all extensions for an activity. */
export async function postponeExtensions(tx: Database, activityId: string, addedMs: number): Promise<void> {
  await tablesOf<ActivitiesTables>(tx)
    .updateTable("extensions")
    .set((each) => ({ closes_at: each("closes_at", "+", addedMs) }))
    .where("scope_id", "=", activityId)
    .execute();
}

export const extensionRows = courseRow<ActivitiesTables>()({
  table: "extensions",
  noun: "extension",
  idField: "extensionId",
  called: "this extension",
});

/** Only people who teach know of extensions. */
export const isStaffOfExtension = extensionRows.policy(
  "teaches the extension's course",
  async ({ row, access }, { database }) => {
    const activity = (await anyActivitiesById(database, [row.scope_id])).get(row.scope_id);
    return teaches(access) && activity?.deleted_at == null ? allow : denyNotFound("extension");
  },
);

/** The students that an extension is for: its owner, or the members of that group. */
export async function studentsOfOwner(database: Database, ownerId: string): Promise<readonly string[]> {
  const members = await membersOfGroup(database, ownerId);
  return members.length > 0 ? members : [ownerId];
}

/** Who an extension is for: a student of the course or, for group work, a group of the activity's set. */
export async function requireOwner(
  database: Database,
  { course_id, group_set_id }: Pick<ActivityRow, "course_id" | "group_set_id">,
  { studentId, groupId }: { readonly studentId?: string | undefined; readonly groupId?: string | undefined },
): Promise<string> {
  if (group_set_id === null) {
    if (studentId === undefined || groupId !== undefined)
      throw invalidField("studentId", "Students submit individually. Choose a student.");
    if ((await roleOf(database, course_id, studentId)) !== "student")
      throw invalidField("studentId", "This person isn't a student of the course.");
    return studentId;
  }
  if (groupId === undefined || studentId !== undefined)
    throw invalidField("groupId", "Groups submit together. Choose a group.");
  if ((await groupsByIds(database, [groupId])).get(groupId)?.groupSetId !== group_set_id)
    throw invalidField("groupId", "This group doesn't submit work for this assignment.");
  return groupId;
}

/** One student's dates in one activity, for a kind that holds them to those. */
export async function loadDates(
  database: Database,
  kind: Timing,
  activity: DatedActivity,
  studentId: string,
) {
  const assigned = await loadAssigned(database, [activity.course_id], [studentId]);
  const own = await extensionsOf(database, { ownerId: studentId });
  return termsOf(kind, activity, assigned.of(activity.id, studentId), own).dates;
}
