/** Reads the rows of assignments and submissions for the operations of this slice. */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import type { Time } from "#base/time.ts";
import type { Standing } from "#slices/activities/api.ts";
import { withActivities } from "#slices/activities/api.ts";
import { isLate } from "../deadlines/dates.ts";
import type { Visibility } from "../policy.ts";
import type { Assignment, MyState } from "../schema.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";
import { settingsOf } from "./settings.ts";

/** The row of an assignment that is known to exist, such as that of a submission. */
export async function assignmentRow(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
): Promise<AssignmentsTable> {
  const rows = await db.selectFrom("assignments").selectAll().where("id", "=", assignmentId).execute();
  return present((await withActivities(db, rows, { inTrash: true }))[0], "the assignment exists");
}

/** The part of a student's standing that an assignment's page shows. Null if it's concealed from the reader. */
export function myStateOf(own: Standing): MyState | null {
  const {
    state,
    dueAt,
    closesAt: untilAt,
    isExtended: isOwnDate,
    isInProgress: hasDraft,
    submittedAt: receivedAt,
    isLate,
  } = own;
  return own.isConcealed ? null : { state, dueAt, untilAt, isOwnDate, hasDraft, receivedAt, isLate };
}

/** The assignment for the API, as far as its reader may see it. */
export function assignmentOf(
  row: AssignmentsTable,
  {
    now,
    timeZone,
    visibility,
  }: { readonly now: Time; readonly timeZone: string; readonly visibility: Visibility },
): Assignment {
  return {
    assignmentId: row.id,
    courseId: row.course_id,
    ...settingsOf(row),
    ...(visibility === "everything" ? {} : { instructions: "" }),
    timeZone,
    mine: null,
    counts: null,
    assignedDates: [],
    attachments: [],
    isPastDue: isLate(row.due_at, now),
    state: row.published ? "published" : "draft",
    version: row.version,
    createdAt: row.created_at,
    updatedAt: row.updated_at,
  };
}
