import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { idField, loadAssigned } from "#slices/courses/api.ts";
import { kindOf } from "../kind.ts";
import { isStaffOfActivity } from "../policy.ts";
import { activityIdField, CourseActivity } from "../schema.ts";
import { shownDates, termsOf } from "../standing/dates.ts";
import { operation } from "../tables.ts";
import { extensionsIn, requireOwner } from "./extensions.ts";

/** What an extension starts from. A student's section can have later dates than the activity itself. */
export const getStudentDates = operation({
  name: "activities.getStudentDates",
  summary:
    "Returns the dates that a student or group has in an activity, with their section's and their extensions.",
  kind: "read",
  input: z.strictObject({
    activityId: activityIdField,
    studentId: personField("the student, unless groups submit together").optional(),
    groupId: idField("the group, if groups submit together").optional(),
  }),
  output: z.object(CourseActivity.pick({ opensAt: true, dueAt: true, closesAt: true }).shape),
  policy: isStaffOfActivity,
  async handle({ input, found: { row, courseId }, db, slices }) {
    const ownerId = await requireOwner(db, row, input);
    const kind = kindOf(slices, row);
    const assigned = await loadAssigned(db, [courseId], [ownerId]);
    const extensions = (await extensionsIn(db, [courseId])).filter(({ owner_id }) => owner_id === ownerId);
    return shownDates(kind, row, termsOf(kind, row, assigned.of(row.id, ownerId), extensions).dates);
  },
});
