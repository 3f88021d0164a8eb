/** Assignments in imports and exports: their instructions and settings, never anyone's work. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { emptyPortableItem, type PortableItem, portableKindFor } from "#contributions/portable.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { activitiesIn, selectExtensions } from "#slices/activities/api.ts";
import { changedBy, courseImageExporter, importCourseImages } from "#slices/courses/api.ts";
import {
  CriterionInput,
  criteriaMax,
  criteriaOf,
  dropRubrics,
  fitRubric,
  requireSound,
  selectRubrics,
  toHundredths,
} from "#slices/grading/api.ts";
import { assignmentDeleted } from "../events.ts";
import { assignmentRows } from "../policy.ts";
import { putRubric } from "../rubrics/rubric-change.ts";
import { assignmentSubject } from "../subjects.ts";
import type { AssignmentsTables } from "../tables.ts";
import { assignmentRow } from "./assignments.ts";
import { insertAssignment } from "./create-assignment.ts";
import { columnsOf, settingsOf } from "./settings.ts";
import { instructionsLengthMax, newSettingsFields } from "./settings-schema.ts";

const NewSettings = z.object(newSettingsFields);

/** Parses imported settings without their group set, which belongs to the course that they came from. */
const settingsIn = ({ title, settings }: PortableItem) =>
  NewSettings.parse({ pointsMax: 0, ...settings, title, groupSetId: null });

const NewCriteria = z.array(CriterionInput).max(criteriaMax).default([]);

/** Refuses what `putRubric` would, before anything is written. */
function criteriaIn(item: PortableItem, newId: () => string) {
  const criteria = criteriaOf(NewCriteria.parse(item.settings.rubric), [], newId);
  requireSound(criteria, toHundredths(settingsIn(item).pointsMax));
  return criteria;
}

/**
 * Whether a rubric was added or changed after the import. An imported one is the first version, and was made together with its
 * assignment.
 */
async function hasLaterRubric(db: Kysely<AssignmentsTables>, assignmentId: string): Promise<boolean> {
  const { created_at } = await assignmentRow(db, assignmentId);
  const rubrics = await selectRubrics(db).where("activity_id", "=", assignmentId).execute();
  return rubrics.some(({ version, made_at }) => version > 1 || made_at !== created_at);
}

/** Whether a file was added or replaced after the import. Imported files were added together with their assignment. */
async function hasLaterFiles(db: Kysely<AssignmentsTables>, assignmentId: string): Promise<boolean> {
  const later = await db
    .selectFrom("assignment_attachments as file")
    .innerJoin("assignment_attachment_versions as version", "version.attachment_id", "file.id")
    .innerJoin("assignments", "assignments.id", "file.assignment_id")
    .select("file.id")
    .where("assignments.id", "=", assignmentId)
    .whereRef("version.added_at", "!=", "assignments.created_at")
    .executeTakeFirst();
  return later !== undefined;
}

/** The tables that keep an assignment from being removed, each with the reason. */
const reasonsToKeep = [
  ["submissions", "Students have submitted work for it."],
  ["submission_drafts", "Students have started to work on it."],
  ["submission_draft_files", "Students have started to work on it."],
] as const;

export const portableAssignments = portableKindFor<AssignmentsTables>()({
  kind: "assignment",
  textLengthMax: instructionsLengthMax,
  path: assignmentSubject.path,
  async adapt(_course, { settings }) {
    if (settings.rubric === undefined) return { settings: {} };
    const { criteria, notes } = fitRubric(settings.rubric, Number(settings.pointsMax));
    return { settings: { rubric: JSON.parse(JSON.stringify(criteria)) }, notes };
  },
  check(item) {
    columnsOf(settingsIn(item));
    let ids = 0;
    criteriaIn(item, () => String(ids++));
  },
  async add(step, item) {
    const { tx, now, newId, actor } = step;
    const criteria = criteriaIn(item, newId);
    const settings = { ...settingsIn(item), instructions: await importCourseImages(step, item) };
    const assignment = await insertAssignment(
      step,
      { ...settings, courseId: step.courseId, published: item.isPublished },
      item.id,
    );
    if (criteria.length > 0)
      await putRubric(tx, { assignment, criteria, seen: 0, takesPoints: false, by: changedBy(actor), now });
  },
  async remove(step, assignmentId) {
    const { tx, emit, courseId } = step;
    for (const [table, reason] of reasonsToKeep) {
      const rows = tx.selectFrom(table).select("assignment_id").where("assignment_id", "=", assignmentId);
      if (await rows.limit(1).executeTakeFirst()) throw new Refusal("failed_precondition", reason);
    }
    if (await selectExtensions(tx).where("scope_id", "=", assignmentId).executeTakeFirst())
      throw new Refusal("failed_precondition", "Someone has an extension for it.");
    if (await hasLaterFiles(tx, assignmentId))
      throw new Refusal("failed_precondition", "Files were added to it since.");
    if (await hasLaterRubric(tx, assignmentId))
      throw new Refusal("failed_precondition", "Its rubric was added or changed since.");
    await dropRubrics(tx, assignmentId);
    for (const table of ["assignment_graders", "assignment_grading"] as const)
      await tx.deleteFrom(table).where("assignment_id", "=", assignmentId).execute();
    await assignmentRows.remove(step, { id: assignmentId, course_id: courseId });
    emit(assignmentDeleted, { assignmentId, courseId });
  },
  existing: (db, courseId) => activitiesIn(db, [courseId], assignmentSubject.kind),
  async list(db, courseId) {
    const withImages = await courseImageExporter(db, courseId);
    const rows = (await assignmentRows.inCourses(db, [courseId])).sort((one, other) =>
      one.id < other.id ? -1 : 1,
    );
    return rows.map((row) => {
      const { title, instructions, groupSetId: _, ...settings } = settingsOf(row);
      return {
        ...emptyPortableItem,
        id: row.id,
        title,
        ...withImages(instructions),
        isPublished: row.published,
        settings,
      };
    });
  },
});
