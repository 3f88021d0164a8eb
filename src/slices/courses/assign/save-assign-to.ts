/** Stores who an activity is for, in the command that saves the activity, so that other students are never notified. */

import type { Dates } from "#contributions/assigned.ts";
import { workProgress } from "#contributions/work-limits.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { membersBySet } from "../groups/groups-of-people.ts";
import { studentIdsOf } from "../members/students.ts";
import { type AssignStep, loadTerms } from "../obligations/terms.ts";
import { loadAssigned } from "./assigned.ts";
import { requireAssignees, requireDates } from "./checks.ts";
import { datesOfAssignee } from "./rows.ts";
import type { AssignTo } from "./schema.ts";
import type { AssignTables } from "./tables.ts";

type Command = AssignStep & { readonly actor: Actor; readonly newId: () => string };

interface Activity {
  readonly courseId: string;
  readonly id: string;
  /** Its dates after this command. Assignees can only have their own for these. */
  readonly dates?: Partial<Dates>;
  readonly groupSetId?: string | null;
}

const everyone: AssignTo = { everyoneElse: true, assignees: [] };
const isEveryone = ({ everyoneElse, assignees }: AssignTo) => everyoneElse && assignees.length === 0;

/** Who an activity is for, as it was saved. */
export async function assignToOf(database: Database, courseId: string, id: string): Promise<AssignTo> {
  const db = tablesOf<AssignTables>(database);
  const activity = await db
    .selectFrom("assigned_activities")
    .selectAll()
    .where("id", "=", id)
    .executeTakeFirst();
  if (activity?.course_id !== courseId) return everyone;
  const rows = await db
    .selectFrom("assignees")
    .selectAll()
    .where("activity_id", "=", id)
    .orderBy("id")
    .execute();
  return {
    everyoneElse: activity.everyone_else,
    assignees: rows.map((row) => ({ kind: row.kind, id: row.assignee_id, ...datesOfAssignee(row) })),
  };
}

/**
 * Call it for every change of an activity: without `given`, it checks the new dates against those of the assignees.
 * Returns whether the activity is now for someone new.
 */
export async function saveAssignTo(
  command: Command,
  activity: Activity,
  given: AssignTo | undefined,
): Promise<boolean> {
  const { tx } = command;
  const { courseId, id } = activity;
  const saved = await assignToOf(tx, courseId, id);
  if (isEveryone(saved) && isEveryone(given ?? saved)) return false;
  const wanted = given === undefined ? saved : await requireAssignees(command, courseId, given, saved);
  await requireDates(tx, courseId, activity.dates ?? {}, wanted);
  const before = await loadAssigned(tx, [courseId]);
  await dropAssignTo(tx, id);
  await insertAssignTo(command, activity, wanted);
  const after = await loadAssigned(tx, [courseId]);
  const students = [...(await studentIdsOf(tx, courseId))];
  const leftOut = students.filter((each) => before.isFor(id, each) && !after.isFor(id, each));
  if (leftOut.length > 0) await requireNotStarted(command, activity, leftOut);
  return students.some((each) => !before.isFor(id, each) && after.isFor(id, each));
}

/**
 * Refuses to take an activity away from a student who has started it. In anonymous work, it refuses once anyone has started:
 * otherwise staff could find out who wrote the latest submission, by trying to leave out one student after the other.
 */
async function requireNotStarted(
  command: Command,
  { courseId, id, groupSetId }: Activity,
  leftOut: readonly string[],
): Promise<void> {
  const { tx: database, slices } = command;
  if (await workProgress.of(slices)[0]?.hidesWhoStarted({ database, slices }, id))
    throw invalidField(
      "assignTo",
      "Students have started this anonymous work, so you can't take it away from anyone until names are shown.",
    );
  const groupIds = groupSetId == null ? [] : [...(await membersBySet(database, groupSetId)).keys()];
  const { termsOf } = await loadTerms(command, {
    courseId,
    ids: new Set([id]),
    studentIds: leftOut,
    groupIds,
  });
  if (leftOut.map((each) => termsOf(id, each)).some(({ isStarted, isSubmitted }) => isStarted || isSubmitted))
    throw invalidField(
      "assignTo",
      "This would take it away from students who have started it. Keep their section, or add them by name.",
    );
}

/**
 * For what happens at one time, such as a class: checks `given`, and splits it by `opensAt`. The caller creates an
 * activity for each part, and calls `insertAssignTo`.
 */
export async function splitByTime(
  command: Command,
  courseId: string,
  given: AssignTo = everyone,
): Promise<{ readonly at: number | null; readonly assignTo: AssignTo }[]> {
  if (isEveryone(given)) return [{ at: null, assignTo: given }];
  if (given.everyoneElse)
    throw invalidField("assignTo", "Choose either everyone, or some sections and students.");
  await requireAssignees(command, courseId, given, everyone);
  await requireDates(command.tx, courseId, { opensAt: null }, given);
  return [...Map.groupBy(given.assignees, ({ opensAt }) => opensAt)].map(([at, some]) => ({
    at,
    assignTo: { everyoneElse: false, assignees: some.map((each) => ({ ...each, opensAt: null })) },
  }));
}

/** Adds the rows for an activity that has none. It checks nothing. */
export async function insertAssignTo(
  { tx, newId }: Pick<Command, "tx" | "newId">,
  { courseId, id, groupSetId = null }: Activity,
  assignTo: AssignTo,
): Promise<void> {
  if (isEveryone(assignTo)) return;
  const db = tablesOf<AssignTables>(tx);
  await db
    .insertInto("assigned_activities")
    .values({
      id,
      course_id: courseId,
      everyone_else: assignTo.everyoneElse,
      group_set_id: groupSetId,
    })
    .execute();
  const rows = assignTo.assignees.map((each) => ({
    id: newId(),
    course_id: courseId,
    activity_id: id,
    kind: each.kind,
    assignee_id: each.id,
    opens_at: each.opensAt,
    due_at: each.dueAt,
    closes_at: each.closesAt,
  }));
  if (rows.length > 0) await db.insertInto("assignees").values(rows).execute();
}

/** Call it when you delete an activity. */
export async function dropAssignTo(tx: Database, id: string): Promise<void> {
  const db = tablesOf<AssignTables>(tx);
  await db.deleteFrom("assignees").where("activity_id", "=", id).execute();
  await db.deleteFrom("assigned_activities").where("id", "=", id).execute();
}

/** Moves the closing dates of all assignees. */
export async function postponeClosing(tx: Database, id: string, addedMs: number): Promise<void> {
  await tablesOf<AssignTables>(tx)
    .updateTable("assignees")
    .set((each) => ({ closes_at: each("closes_at", "+", addedMs) }))
    .where("activity_id", "=", id)
    .execute();
}
