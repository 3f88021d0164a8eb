/** Copies the files of descriptions with a course, and deletes them with it. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { copiedIds } from "#slices/activities/api.ts";
import { attachmentBytesMax, attachmentsMax } from "../schema.ts";
import type { AssignmentsTables } from "../tables.ts";
import { assignmentsTables } from "../tables.ts";
import { attachmentVersions } from "./attachments.ts";
import { unsent } from "./unsent-attachments.ts";

/** The newest version of each file that wasn't removed. The copy starts with version 1. */
export const attachmentRows = coursePartFor<AssignmentsTables>()({
  choice: "assignments",
  withActivity: "always",
  read: async ({ db, courseId, only }) =>
    db
      .selectFrom("assignments")
      .innerJoin("assignment_attachments", "assignment_attachments.assignment_id", "assignments.id")
      .innerJoin("assignment_attachment_versions", (join) =>
        join
          .onRef("assignment_attachment_versions.attachment_id", "=", "assignment_attachments.id")
          .onRef("assignment_attachment_versions.version", "=", "assignment_attachments.version"),
      )
      .selectAll("assignment_attachment_versions")
      .select("assignments.id as assignment_id")
      .where("assignments.course_id", "=", courseId)
      .where("assignments.id", "in", await copiedIds({ db, courseId, only }))
      .where("assignment_attachments.removed_at", "is", null)
      .orderBy("assignment_attachments.id")
      .execute(),
  idOf: (row) => row.attachment_id,
  portable: {
    name: "assignment_attachments",
    schema: rowSchema(assignmentsTables.assignment_attachment_versions, {
      bytes: z.int().max(attachmentBytesMax),
    }).extend({ assignment_id: z.string() }),
    max: attachmentsMax,
    owners: ["assignment"],
    ownerOf: (row) => row.assignment_id,
    async remove(step, assignmentId) {
      const own = step.tx
        .selectFrom("assignment_attachments")
        .select("id")
        .where("assignment_id", "=", assignmentId);
      await attachmentVersions.drop(step, { attachment_id: own });
      await step.tx.deleteFrom("assignment_attachments").where("assignment_id", "=", assignmentId).execute();
    },
  },
  async write({ tx, now, courseId, by, newIdOf, blobs }, rows) {
    for (const { assignment_id, ...row } of rows) {
      const id = newIdOf(row.attachment_id);
      await tx
        .insertInto("assignment_attachments")
        .values({
          id,
          course_id: courseId,
          assignment_id: newIdOf(assignment_id),
          version: 1,
          removed_at: null,
        })
        .execute();
      const first = { ...row, attachment_id: id, version: 1, added_by: by, added_at: now };
      await attachmentVersions.insert({ tx, blobs }, first);
    }
  },
});

/** Includes unsent files. The table's index is by assignment, not by course. */
function attachmentsIn(db: Kysely<AssignmentsTables>, courseIds: readonly string[]) {
  const assignments = db.selectFrom("assignments").select("id").where("course_id", "in", courseIds);
  return db
    .selectFrom("assignment_attachments")
    .where((each) => each("assignment_id", "in", assignments).or("assignment_id", "=", unsent))
    .where("course_id", "in", courseIds);
}

/** Deletes a limited number of files. Returns whether there are more. Must run before the assignments are deleted. */
export async function purgeAttachments(
  { tx, blobs }: Step<AssignmentsTables>,
  courseId: string,
): Promise<boolean> {
  const ofCourse = attachmentsIn(tx, [courseId]).select("id");
  return (await attachmentVersions.drop({ tx, blobs }, { attachment_id: ofCourse })) > 0;
}

/** Bytes of all versions in each course. Replaced and removed files are kept, so they count too. */
export async function attachmentBytes(
  db: Kysely<AssignmentsTables>,
  courseIds: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  const rows = await attachmentsIn(db, courseIds)
    .innerJoin(
      "assignment_attachment_versions",
      "assignment_attachment_versions.attachment_id",
      "assignment_attachments.id",
    )
    .select((each) => [
      "course_id as courseId",
      each.fn.sum<number>("assignment_attachment_versions.bytes").as("bytes"),
    ])
    .groupBy("course_id")
    .execute();
  return new Map(rows.map(({ courseId, bytes }) => [courseId, Number(bytes)]));
}
