/** More time for a student, in one place for every kind. */

import { z } from "zod";
import { lookUp } from "#base/look-up.ts";
import { personField } from "#kernel/access/person-field.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { pageFields, pageOf, pageOfList } from "#kernel/declare/paging.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import {
  courseIdField,
  groupsByIds,
  idField,
  isCourseStaff,
  loadAssigned,
  membersOfGroups,
  PersonName,
  visibleStudents,
} from "#slices/courses/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { activitiesByIds, activitiesIn } from "../activity/rows.ts";
import { extensionParts } from "../activity/shown-activities.ts";
import { gradesOfExtension, gradesOfFoundExtension, hasLateDays } from "../grade-changes/scopes.ts";
import { firstAwaited } from "../guards/awaited-work.ts";
import { loadEnded } from "../guards/reopened-work.ts";
import { activityKind, kindOf } from "../kind.ts";
import { activityIdField, ExtensionPart } from "../schema.ts";
import { assignedDates, minutesMax } from "../standing/dates.ts";
import type { ActivityRow, ExtensionRow } from "../tables.ts";
import { operation } from "../tables.ts";
import type { ExtensionRules } from "./extensions.ts";
import {
  dropExtension,
  extensionRows,
  extensionsIn,
  extensionsOf,
  extraAttemptsMax,
  isStaffOfExtension,
  requireOwner,
  saveExtension,
  timeFactorMax,
} from "./extensions.ts";

const date = (description: string) => instantField("end", description).nullable().default(null);

const extraFields = {
  opensAt: instantField("start", "An earlier opening date.").nullable().default(null),
  dueAt: date("A later due date."),
  closesAt: date("A later closing date."),
  timeFactor: z
    .number()
    .min(1)
    .max(timeFactorMax)
    .nullable()
    .default(null)
    .meta({ description: "1.5 is time and a half. An activity's factor replaces the course's." }),
  extraMinutes: z.int().min(0).max(minutesMax).default(0),
  extraAttempts: z.int().min(0).max(extraAttemptsMax).default(0),
  extraLateDays: z
    .int()
    .min(0)
    .max(365)
    .default(0)
    .meta({ description: "Late days for the term, on top of the course's. Only without an activity." }),
  reason: z
    .string()
    .max(2_000)
    .default("")
    .meta({ description: "Only for staff. It isn't kept for timed work." }),
};

const scopeField = activityIdField
  .nullable()
  .default(null)
  .meta({ description: "The activity, or null for all timed work of the course." });

const versionSeen = z.int().min(0).optional().meta({
  description:
    "The version that you have seen, or 0 if there was no extension. Without it, no version is checked.",
});

const ActivityExtension = z
  .object({
    extensionId: z.string(),
    activityId: scopeField,
    activityTitle: z.string().meta({ description: "Empty if it's for the whole course." }),
    studentId: z.string().nullable(),
    groupId: z.string().nullable(),
    name: z.string().meta({ description: "The name of the student or group." }),
    ...extraFields,
    version: z.int(),
    updatedBy: PersonName,
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "ActivityExtension" });

export const listExtensions = operation({
  name: "activities.listExtensions",
  grpcMethod: "ListActivityExtensions",
  summary:
    "Lists who has more time or attempts in a course, newest first. A deadline that adds no time is null.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    activityId: idField("an activity, to list only what applies to it").optional(),
    studentId: personField("a student, to list only theirs and their groups'").optional(),
    ...pageFields,
  }),
  output: pageOf(ActivityExtension),
  policy: isCourseStaff,
  async handle({ input: { courseId, activityId, studentId, ...page }, found, db, slices }) {
    const activities = new Map((await activitiesIn(db, [courseId])).map((row) => [row.id, row]));
    const asked = lookUp(activities, activityId);
    const isTimed = activityId === undefined || (asked !== undefined && kindOf(slices, asked).isTimed);
    const among = studentId === undefined ? await visibleStudents(db, found) : new Set([studentId]);
    const inScope = (await extensionsIn(db, [courseId])).filter(({ scope_id }) =>
      scope_id === courseId ? isTimed : activities.has(scope_id) && (activityId ?? scope_id) === scope_id,
    );
    const ownerIds = [...new Set(inScope.map((row) => row.owner_id))];
    const members = await membersOfGroups(db, ownerIds);
    const rows = inScope
      .filter(({ owner_id }) =>
        [owner_id, ...(members.get(owner_id) ?? [])].some((id) => among?.has(id) ?? true),
      )
      .sort((one, other) => (one.id < other.id ? 1 : -1));
    const { items, nextCursor } = pageOfList(rows, page);
    const groups = await groupsByIds(db, ownerIds);
    const nameOf = await namesForStaff(db, [...ownerIds, ...items.map((row) => row.updated_by)]);
    const assigned = await loadAssigned(db, [courseId], ownerIds);
    /** Leaves out a deadline that everyone's has moved past. */
    function datesGained({ scope_id, owner_id, due_at, closes_at }: ExtensionRow) {
      const activity = activities.get(scope_id);
      const usual =
        activity && assignedDates(kindOf(slices, activity), activity, assigned.of(scope_id, owner_id));
      const gained = (own: number | null, given?: number | null) =>
        own !== null && own > (given ?? Infinity) ? own : null;
      return { dueAt: gained(due_at, usual?.dueAt), closesAt: gained(closes_at, usual?.closesAt) };
    }
    return {
      nextCursor,
      items: items.map((row) => ({
        extensionId: row.id,
        activityId: row.scope_id === courseId ? null : row.scope_id,
        activityTitle: activities.get(row.scope_id)?.title ?? "",
        studentId: groups.has(row.owner_id) ? null : row.owner_id,
        groupId: groups.has(row.owner_id) ? row.owner_id : null,
        name: groups.get(row.owner_id)?.name ?? nameOf(row.owner_id),
        opensAt: row.opens_at,
        ...datesGained(row),
        timeFactor: row.time_percent === null ? null : row.time_percent / 100,
        extraMinutes: row.extra_minutes,
        extraAttempts: row.extra_attempts,
        extraLateDays: row.extra_late_days,
        reason: row.reason,
        version: row.version,
        updatedBy: { personId: row.updated_by, name: nameOf(row.updated_by) },
        updatedAt: row.updated_at,
      })),
    };
  },
});

/** The rules for an activity's extensions. Those for a whole course are the rules of the timed kind. */
function rulesFor(slices: Contributors, activity: ActivityRow | undefined): ExtensionRules {
  const kind = activity ? kindOf(slices, activity) : activityKind.of(slices).find(({ isTimed }) => isTimed);
  return kind?.extensions ?? laterDeadline;
}

/** The default rules, for kinds of activity whose extensions only change dates. */
const laterDeadline: ExtensionRules = {
  parts: [],
  async set(command, { activity, ownerId, extras }) {
    if (activity === null) throw invalidField("activityId", "Choose the activity.");
    const { id, course_id } = activity;
    const assigned = await loadAssigned(command.tx, [course_id], [ownerId]);
    const usual = assignedDates(kindOf(command.slices, activity), activity, assigned.of(id, ownerId));
    const given = { dueAt: extras.due_at, closesAt: extras.closes_at };
    for (const field of ["dueAt", "closesAt"] as const)
      if (given[field] !== null && given[field] <= (usual[field] ?? Infinity))
        throw invalidField(field, "This gives them no more time than they have. Choose a later date.");
    if ((given.dueAt ?? given.closesAt) === null) throw invalidField("dueAt", "Choose a later date.");
    const row = await saveExtension(command, { course_id, scope_id: id, owner_id: ownerId }, extras);
    return {
      id: row.id,
      warnings: activity.ended_at === null ? [] : ["It has been ended, so this has no effect."],
    };
  },
  remove: ({ tx }, row) => dropExtension(tx, row),
};

/** Replaces what the student or group had for this activity, or for the course. It also applies to an open attempt. */
export const setExtension = operation({
  name: "activities.setExtension",
  summary:
    "Gives a student or group more time or attempts, in one activity or in all timed work of a course, or more late days.",
  kind: "command",
  assistantsMay: "give extensions",
  input: z.strictObject({
    courseId: courseIdField,
    activityId: scopeField,
    studentId: personField("the student, unless groups submit together").optional(),
    groupId: idField("the group, if groups submit together").optional(),
    ...extraFields,
    version: versionSeen,
  }),
  output: z.object({
    extensionId: z.string(),
    warnings: z.array(serverText).meta({ description: "Where it has no effect, or locks a solution again." }),
  }),
  policy: isCourseStaff,
  refusals: { stale_version: "conflict" },
  changesGrades: ({ input, ...school }) => gradesOfExtension(school, { ...input, ownerId: input.studentId }),
  async handle(context) {
    const { input, tx, slices, now } = context;
    const { courseId, activityId } = input;
    const [activity] = await activitiesByIds(tx, activityId === null ? [] : [activityId]);
    if (activityId !== null && activity?.course_id !== courseId)
      throw invalidField("activityId", "This course doesn't have this activity.");
    const rules = rulesFor(slices, activity);
    const parts = activity ? extensionParts(kindOf(slices, activity)) : rules.parts;
    const foreign = ExtensionPart.options.find((name) => input[name] && !parts.includes(name));
    if (foreign !== undefined) throw invalidField(foreign, "This has no effect here. Leave it empty.");
    if (input.extraLateDays > 0 && activity)
      throw invalidField(
        "extraLateDays",
        "Late days are for the whole course. Give a later due date instead.",
      );
    if (input.extraLateDays > 0 && !(await hasLateDays({ database: tx, slices }, courseId)))
      throw invalidField("extraLateDays", "This course has no late days. Set them in the gradebook first.");
    const ownerId = await requireOwner(tx, activity ?? { course_id: courseId, group_set_id: null }, input);
    if (input.version !== undefined) {
      const own = await extensionsOf(tx, { ownerId });
      if ((own.find((row) => row.scope_id === (activityId ?? courseId))?.version ?? 0) !== input.version)
        throw new Refusal(
          "stale_version",
          "Someone else changed this extension in the meantime. Nothing was saved. Check the latest version, then try again.",
        );
    }
    const extras = {
      opens_at: input.opensAt,
      due_at: input.dueAt,
      closes_at: input.closesAt,
      time_percent: input.timeFactor === null ? null : Math.round(input.timeFactor * 100),
      extra_minutes: input.extraMinutes,
      extra_attempts: input.extraAttempts,
      extra_late_days: input.extraLateDays,
      reason: input.reason,
    };
    const school = { database: tx, slices, now };
    const before = await loadEnded(school, courseId);
    const { id, warnings } = await rules.set(context, { activity: activity ?? null, ownerId, extras });
    const reopenedIds = before.over.difference((await loadEnded(school, courseId)).over);
    const reopened =
      (await firstAwaited(school, courseId, reopenedIds)) === undefined
        ? []
        : [
            "Students may already have read the solution. It's now locked for everyone until this extension ends.",
          ];
    return { extensionId: id, warnings: [...warnings, ...reopened] };
  },
});

/** An open attempt loses its extra time too. */
export const removeExtension = operation({
  name: "activities.removeExtension",
  summary: "Removes an extension. The usual dates and limits apply again.",
  kind: "command",
  assistantsMay: "give extensions",
  input: z.strictObject({ extensionId: idField("the extension"), version: versionSeen }),
  output: z.object({}),
  policy: isStaffOfExtension,
  refusals: { stale_version: "conflict" },
  changesGrades: gradesOfFoundExtension,
  async handle(context) {
    const { row } = context.found;
    const { version } = context.input;
    if (version !== undefined) await extensionRows.requireVersion(context.tx, row, version);
    const [activity] = await activitiesByIds(context.tx, [row.scope_id]);
    await rulesFor(context.slices, activity).remove(context, row);
    return {};
  },
});
