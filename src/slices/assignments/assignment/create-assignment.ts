import { z } from "zod";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { activitiesIn, categoryIdField, newActivity, saveCategory } from "#slices/activities/api.ts";
import {
  AssignTo,
  changedBy,
  courseIdField,
  courseTimeZone,
  isCourseStaff,
  saveAssignTo,
} from "#slices/courses/api.ts";
import { placeInModule } from "#slices/materials/api.ts";
import { attachmentIdField } from "../attachments/attachment-policy.ts";
import { sendAttachments } from "../attachments/unsent-attachments.ts";
import { assignmentCreated, assignmentPublished } from "../events.ts";
import { hideNames } from "../grading/grading-settings.ts";
import { assignmentRows } from "../policy.ts";
import { rubricField, withRubric } from "../rubrics/set-rubric.ts";
import { Assignment, assignmentsMax, attachmentsMax } from "../schema.ts";
import { assignmentSubject } from "../subjects.ts";
import { requireGroupSet } from "../submissions/group-work.ts";
import { type AssignmentsTable, type AssignmentsTables, operation } from "../tables.ts";
import { assignmentOf } from "./assignments.ts";
import { activityOf, columnsOf } from "./settings.ts";
import { newSettingsFields, publishedField, type SettingsInput } from "./settings-schema.ts";

/** Adds an assignment to a course. It is a draft unless you publish it. */
export const createAssignment = operation({
  name: "assignments.createAssignment",
  summary: "Creates an assignment in a course, as a draft or published.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    assignTo: AssignTo.optional(),
    ...newSettingsFields,
    published: publishedField.default(false),
    rubric: rubricField,
    categoryId: categoryIdField,
    attachmentIds: z
      .array(attachmentIdField)
      .max(attachmentsMax)
      .default([])
      .meta({ description: "Files that you added with `addUnsentAttachment`." }),
    moduleId: z.string().max(64).optional().meta({
      description:
        "Adds it to the end of this module. Empty to list it in the contents, outside all modules.",
    }),
  }),
  output: Assignment,
  policy: isCourseStaff,
  refusals: {
    course_assignments_full: "failed_precondition",
    module_full: "failed_precondition",
    rubric_sum: "failed_precondition",
    stale_version: "conflict",
  },
  async handle(context) {
    const { tx, now, slices } = context;
    const { rubric, moduleId, attachmentIds, categoryId, assignTo, ...input } = context.input;
    const row = await withRubric(context, await insertAssignment(context, input), rubric);
    await sendAttachments(tx, row, attachmentIds);
    if (moduleId !== undefined)
      await placeInModule(
        { tx, slices, courseId: input.courseId },
        { id: row.id, moduleId: moduleId || null },
      );
    await saveAssignTo(context, activityOf(row), assignTo);
    await saveCategory(context, row, categoryId);
    return assignmentOf(row, {
      now,
      timeZone: await courseTimeZone(tx, input.courseId),
      visibility: "everything",
    });
  },
});

/** Stores a new assignment, and returns its row. */
export async function insertAssignment(
  { actor, tx, now, newId, random, emit }: Step<AssignmentsTables> & { readonly actor: Actor },
  {
    courseId,
    published,
    ...settings
  }: SettingsInput & { readonly courseId: string; readonly published: boolean },
  id = newId(),
): Promise<AssignmentsTable> {
  if ((await activitiesIn(tx, [courseId], assignmentSubject.kind)).length >= assignmentsMax)
    throw new Refusal("course_assignments_full", `A course can have at most ${assignmentsMax} assignments.`);
  await requireGroupSet(tx, courseId, settings.groupSetId);
  const by = changedBy(actor);
  const row = newActivity(
    { actor, now },
    {
      id,
      course_id: courseId,
      kind: assignmentSubject.kind,
      ...columnsOf(settings),
      graded: true,
      published,
      created_by: by,
      created_at: now,
      allows_revision: null,
    },
  );
  await assignmentRows.insert(tx, row);
  if (row.anonymous) await hideNames(tx, row, { by, now, random });
  emit(assignmentCreated, { assignmentId: row.id, courseId });
  if (published) emit(assignmentPublished, { assignmentId: row.id, courseId });
  return row;
}
