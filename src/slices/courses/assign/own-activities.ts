/** Which activities an assistant who is limited to their sections may change. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { InCourse } from "../access/decide-in-course.ts";
import { loadIsOwn } from "./checks.ts";
import { assignToOf } from "./save-assign-to.ts";
import type { AssignTo } from "./schema.ts";
import type { AssignTables } from "./tables.ts";

/** The activities that are only for the assistant's sections and students. */
export async function ownActivityIds(database: Database, found: InCourse): Promise<string[]> {
  const isOwn = await loadIsOwn(database, found);
  const assignees = await tablesOf<AssignTables>(database)
    .selectFrom("assignees")
    .innerJoin("assigned_activities", "assigned_activities.id", "activity_id")
    .select(["activity_id", "assignee_id as id"])
    .where("assignees.course_id", "=", found.courseId)
    .where("everyone_else", "=", false)
    .orderBy("activity_id")
    .execute();
  return [...Map.groupBy(assignees, (row) => row.activity_id)].flatMap(([id, all]) =>
    all.every(isOwn) ? id : [],
  );
}

/** Fields that change nothing themselves. */
const aboutTheCall = new Set(["version", "seenGradeChanges", "scalesGrades"]);

/**
 * Whether a command leaves other sections alone. Of an activity that they share with others, an assistant can only change
 * their own part of "Assign to". Without `activityId`, the command creates one.
 */
export async function staysWithinSections(
  database: Database,
  found: InCourse & { readonly activityId?: string | undefined },
  { assignTo, ...rest }: { readonly assignTo?: AssignTo },
): Promise<boolean> {
  const { courseId, activityId } = found;
  // `requireAssignees` refuses other sections in the list, and keeps those that were saved.
  if (activityId === undefined) return assignTo?.everyoneElse === false;
  if ((await ownActivityIds(database, found)).includes(activityId)) return !assignTo?.everyoneElse;
  const saved = await assignToOf(database, courseId, activityId);
  const fields = Object.entries(rest).filter(
    ([field, value]) => !aboutTheCall.has(field) && value !== undefined,
  );
  const hasOnlyId = fields.length === 1;
  return (
    hasOnlyId &&
    assignTo?.everyoneElse === saved.everyoneElse &&
    (saved.everyoneElse || saved.assignees.some(await loadIsOwn(database, found)))
  );
}
