import { z } from "zod";
import { changedBy } from "#slices/courses/api.ts";
import { materialUpdated } from "../events.ts";
import { requireThere } from "../material/materials.ts";
import { changesMaterial, isInSeenModule } from "../policy.ts";
import { shownToStaff } from "../reading/viewing.ts";
import { Material, materialIdField, moduleIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { makeRoom, requireModule } from "./contents.ts";
import { releaseAgain } from "./on-modules-shown.ts";

/** Moves a material before another item of a module, or to its end. The last move wins, since nothing is lost. */
export const moveMaterial = operation({
  name: "materials.moveMaterial",
  summary: "Moves a material within its module or to another one.",
  kind: "command",
  input: z.strictObject({
    materialId: materialIdField,
    moduleId: moduleIdField,
    beforeId: z.string().min(1).max(64).nullable().default(null).meta({
      description: "The material or assignment to place it before. Null for the end of the module.",
    }),
  }),
  output: Material,
  policy: changesMaterial,
  refusals: { material_removed: "failed_precondition", module_full: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    requireThere(row);
    const moduleId = await requireModule(tx, row.course_id, input.moduleId);
    const { beforeId } = input;
    const place = await makeRoom(tx, row, { courseId: row.course_id, moduleId, beforeId });
    // The version stays the same, so that a move doesn't disturb someone who is editing the title.
    const changes = {
      module_id: moduleId,
      place,
      updated_by: changedBy(actor),
      updated_at: now,
    };
    await tx.updateTable("materials").set(changes).where("id", "=", row.id).execute();
    if (!(await isInSeenModule(tx, row)) && (await isInSeenModule(tx, changes)))
      await releaseAgain(tx, now).where("id", "=", row.id).execute();
    emit(materialUpdated, { materialId: row.id, courseId: row.course_id });
    return shownToStaff(tx, { ...row, ...changes }, now);
  },
});
