import { z } from "zod";
import type { Actor } from "#kernel/declare/actor.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { materialUpdated } from "../events.ts";
import { datesOf } from "../material/materials.ts";
import { materialRows } from "../policy.ts";
import { shownSoFar } from "../revisions/shown-revisions.ts";
import { materialIdField, publishedAtOnceMax, publishedField } from "../schema.ts";
import { type MaterialsTable, type MaterialsTables, operation } from "../tables.ts";
import { publicationOf, sayPublication } from "./publication.ts";

/** Publishes or unpublishes several materials. Those that already are stay as they are. */
export const publishMaterials = operation({
  name: "materials.publishMaterials",
  summary: "Publishes or unpublishes several materials of a course.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    materialIds: z.array(materialIdField).min(1).max(publishedAtOnceMax),
    published: publishedField,
  }),
  output: z.object({
    changedIds: z.array(z.string()).meta({ description: "The number of materials that changed." }),
  }),
  policy: isCourseStaff,
  async handle(context) {
    const { input, tx } = context;
    const { courseId, published } = input;
    const ids = [...new Set(input.materialIds)];
    const rows = await tx
      .selectFrom("materials")
      .selectAll()
      .where("id", "in", ids)
      .where("course_id", "=", courseId)
      .where("removed_at", "is", null)
      .execute();
    const missing = ids.find((id) => !rows.some((row) => row.id === id));
    if (missing !== undefined)
      throw invalidField(
        `materialIds.${input.materialIds.indexOf(missing)}`,
        "One of these materials is no longer in the course. Reload to see the changes.",
      );
    const changed = rows.filter((row) => row.published !== published);
    for (const row of changed) await setPublished(context, row, published);
    return { changedIds: changed.map((row) => row.id) };
  },
});

/** Publishes or unpublishes a material right away, and returns its new row. */
export async function setPublished(
  { actor, tx, now, emit }: Step<MaterialsTables> & { readonly actor: Actor },
  row: MaterialsTable,
  published: boolean,
): Promise<MaterialsTable> {
  const publication = publicationOf(row, { ...datesOf(row), published, publishAt: null }, now);
  const updated = await materialRows.update({ tx, actor, now }, row, {
    ...publication.changes,
    revision_shown: await shownSoFar(tx, row, now),
  });
  emit(materialUpdated, { materialId: row.id, courseId: row.course_id });
  sayPublication(emit, row, publication);
  return updated;
}
