import { z } from "zod";
import { materialRemoved } from "../events.ts";
import { releaseFiles } from "../material/material-files.ts";
import { changesMaterial, materialRows } from "../policy.ts";
import { shownToStaff } from "../reading/viewing.ts";
import { hideWhatRequired } from "../revisions/shown-revisions.ts";
import { Material, materialIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/** Removes a material. You can restore it for a week. Its files are released and deleted later. It's safe to repeat. */
export const removeMaterial = operation({
  name: "materials.removeMaterial",
  summary: "Removes a material from its course. You can restore it for a week.",
  kind: "command",
  input: z.strictObject({ materialId: materialIdField }),
  output: Material,
  policy: changesMaterial,
  async handle({ found: { row }, actor, tx, now, emit, blobs }) {
    if (row.removed_at !== null) return shownToStaff(tx, row, now);
    await hideWhatRequired(tx, { courseId: row.course_id, id: row.id });
    const updated = await materialRows.update({ tx, actor, now }, row, { removed_at: now });
    await releaseFiles({ tx, blobs }, row.id);
    emit(materialRemoved, { materialId: row.id, courseId: row.course_id });
    return shownToStaff(tx, updated, now);
  },
});
