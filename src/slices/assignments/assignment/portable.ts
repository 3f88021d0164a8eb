/** Assignments in imports and exports: their instructions and settings, never anyone's work. */
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import {
  courseImageExporter,
  emptyPortableItem,
  importCourseImages,
  type PortableItem,
  portableKindFor,
} from "#slices/courses/api.ts";
import { assignmentDeleted } from "../events.ts";
import { assignmentSubject } from "../subjects.ts";
import type { AssignmentsTables } from "../tables.ts";
import { insertAssignment } from "./create-assignment.ts";
import { columnsOf, settingsOf } from "./settings.ts";
import { instructionsLengthMax, newSettingsFields } from "./settings-schema.ts";

const NewSettings = z.object(newSettingsFields);

/** Group sets belong to the other course. */
const settingsIn = ({ title, settings }: PortableItem) =>
  NewSettings.parse({ pointsMax: 0, ...settings, title, groupSetId: null });

/** The tables that keep an assignment from being removed, each with the reason. */
const reasonsToKeep = [
  ["submissions", "Students have submitted work for it."],
  ["submission_drafts", "Students have started to work on it."],
  ["submission_draft_files", "Students have started to work on it."],
  ["assignment_extensions", "Someone has an extension for it."],
  ["assignment_attachments", "Files were added to it since."],
  ["rubrics", "A rubric was added to it since."],
] as const;

export const portableAssignments = portableKindFor<AssignmentsTables>()({
  kind: "assignment",
  textLengthMax: instructionsLengthMax,
  path: assignmentSubject.path,
  check: (item) => void columnsOf(settingsIn(item)),
  async add(step, item) {
    const settings = { ...settingsIn(item), instructions: await importCourseImages(step, item) };
    await insertAssignment(
      step,
      { ...settings, courseId: step.courseId, published: item.isPublished },
      item.id,
    );
  },
  async remove({ tx, emit, courseId }, assignmentId) {
    for (const [table, reason] of reasonsToKeep) {
      const rows = tx.selectFrom(table).select("assignment_id").where("assignment_id", "=", assignmentId);
      if (await rows.limit(1).executeTakeFirst()) throw new Refusal("failed_precondition", reason);
    }
    for (const table of ["assignment_markers", "assignment_grading"] as const)
      await tx.deleteFrom(table).where("assignment_id", "=", assignmentId).execute();
    await tx.deleteFrom("assignments").where("id", "=", assignmentId).execute();
    emit(assignmentDeleted, { assignmentId, courseId });
  },
  existing: (db, courseId) =>
    db.selectFrom("assignments").select("id").where("course_id", "=", courseId).execute(),
  async list(db, courseId) {
    const withImages = await courseImageExporter(db, courseId);
    const rows = await db
      .selectFrom("assignments")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("id")
      .execute();
    return rows.map((row) => {
      const { title, instructions, groupSetId: _, ...settings } = settingsOf(row);
      return {
        ...emptyPortableItem,
        id: row.id,
        title,
        ...withImages(instructions),
        isPublished: row.published === 1,
        settings,
      };
    });
  },
});
