import { z } from "zod";
import { countWork, ownStandings } from "#slices/activities/api.ts";
import { courseTimeZone, loadStaffDates, studies, teaches } from "#slices/courses/api.ts";
import { attachmentsOf } from "../attachments/attachments.ts";
import { seesAssignment } from "../policy.ts";
import { Assignment, assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { assignmentOf, myStateOf } from "./assignments.ts";
import { asAssignedTo, visibilityOfRow } from "./seen-assignments.ts";
import { activityOf } from "./settings.ts";

/** Returns an assignment with its instructions. */
export const getAssignment = operation({
  name: "assignments.getAssignment",
  summary: "Returns an assignment with its instructions.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: Assignment,
  policy: seesAssignment,
  async handle({ found, actor, db, now, slices }) {
    const { access } = found;
    const row = (await asAssignedTo({ database: db, actor }, found))(found.row);
    const timeZone = await courseTimeZone(db, row.course_id);
    const isTeacher = teaches(access);
    const visibility = visibilityOfRow(access, row, now);
    const asking = { database: db, actor, now, slices };
    const standingIn = studies(access) ? await ownStandings(asking, [found.row]) : null;
    const counts = isTeacher ? await countWork(asking, found, [row]) : null;
    return {
      ...assignmentOf(row, { now, timeZone, visibility }),
      mine: standingIn && myStateOf(standingIn(row)),
      counts: counts?.get(row.id) ?? null,
      assignedDates: (await loadStaffDates(db, [found]))(row, activityOf(row).dates),
      attachments: visibility === "everything" ? await attachmentsOf(db, row.id) : [],
    };
  },
});
