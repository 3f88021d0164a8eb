import { z } from "zod";
import { workProgress } from "#contributions/work-limits.ts";
import { isCourseStaff } from "../policy.ts";
import { courseIdField, idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { assigneeNames, loadIsOwn } from "./checks.ts";
import { assignToOf } from "./save-assign-to.ts";
import { AssignedDates, assigneeKindField } from "./schema.ts";

const dateField = z
  .int()
  .nullable()
  .meta({ description: "Milliseconds UTC. Null where the activity's date applies." });

const NamedAssignee = z
  .object({
    kind: assigneeKindField,
    id: z.string(),
    name: z.string().nullable().meta({ description: "Null for a section that was deleted." }),
    opensAt: dateField,
    dueAt: dateField,
    closesAt: dateField,
  })
  .meta({ id: "NamedAssignee" });

/** To change it, send `assignTo` to the operation that updates the activity. */
export const getAssignTo = operation({
  name: "courses.getAssignTo",
  summary: "Returns the sections and students that an activity is for, with their dates.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    activityId: idField("the assignment, quiz, discussion, announcement or class"),
    withMainDates: z
      .boolean()
      .default(false)
      .meta({ description: "Also returns the activity's own dates, if it's work." }),
  }),
  output: z.object({
    everyoneElse: z.boolean(),
    assignees: z.array(NamedAssignee),
    mainDates: AssignedDates.optional(),
  }),
  policy: isCourseStaff,
  async handle({ input: { courseId, activityId, withMainDates }, found, db, slices }) {
    const isOwn = await loadIsOwn(db, found);
    const saved = await assignToOf(db, courseId, activityId);
    const names = await assigneeNames(db, courseId, saved);
    const [work] = withMainDates ? workProgress.of(slices) : [];
    const mainDates = await work?.mainDates({ database: db, slices }, courseId, activityId);
    return {
      ...saved,
      ...(mainDates && { mainDates }),
      assignees: saved.assignees.filter(isOwn).map((each) => ({ ...each, name: names.get(each.id) ?? null })),
    };
  },
});
