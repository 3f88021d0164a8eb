import { z } from "zod";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import { materialRemoved } from "../events.ts";
import { releaseFiles } from "../material/material-files.ts";
import { changesMaterial, materialRows } from "../policy.ts";
import { shownToStaff } from "../reading/viewing.ts";
import { Material, materialIdField } from "../schema.ts";
import { type MaterialsTable, type MaterialsTables, operation } from "../tables.ts";

/** Removes a material. You can restore it for a week. Its files are released and deleted later. It's safe to repeat. */
export const removeMaterial = operation({
  name: "materials.removeMaterial",
  summary: "Removes a material from its course. You can restore it for a week.",
  kind: "command",
  input: z.strictObject({ materialId: materialIdField }),
  output: Material,
  policy: changesMaterial,
  async handle(context) {
    const { found, tx, now } = context;
    return shownToStaff(
      tx,
      found.row.removed_at === null ? await markRemoved(context, found.row) : found.row,
      now,
    );
  },
});

/** Removes a material that isn't removed yet, and returns its new row. */
export async function markRemoved(
  { actor, tx, now, emit, blobs }: Step<MaterialsTables> & { readonly actor: Actor },
  row: MaterialsTable,
): Promise<MaterialsTable> {
  const updated = await materialRows.update({ tx, actor, now }, row, { removed_at: now });
  await releaseFiles({ tx, blobs }, row.id);
  emit(materialRemoved, { materialId: row.id, courseId: row.course_id });
  return updated;
}
