import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { accessOf } from "../contents/release.ts";
import { materialUpdated } from "../events.ts";
import { changesMaterial } from "../policy.ts";
import { materialIdField, RevisionAccess, revisionField } from "../schema.ts";
import { operation, wasShown } from "../tables.ts";

/** Hides an earlier revision from students, or shows it again. It stays in the history. It's safe to repeat. */
export const withdrawMaterialRevision = operation({
  name: "materials.withdrawMaterialRevision",
  summary: "Stops students from opening an earlier revision of a material.",
  kind: "command",
  input: z.strictObject({
    materialId: materialIdField,
    revision: revisionField.meta({ description: "An earlier revision, not the current one." }),
    withdrawn: z
      .boolean()
      .default(true)
      .meta({ description: "Set to false to let students open the revision again." }),
  }),
  output: z.object({ materialId: z.string(), revision: z.int(), access: RevisionAccess }),
  policy: changesMaterial,
  refusals: { is_current: "failed_precondition" },
  async handle({ input, found: { row }, tx, emit }) {
    const { materialId, revision } = input;
    if (revision === row.revision)
      throw new Refusal(
        "is_current",
        "This is the current revision. Replace it first, or unpublish the material.",
      );
    const { withdrawn } = input;
    // If we couldn't tell whether students had seen this revision, the instructor's choice settles it.
    await tx
      .updateTable("material_revisions")
      .set({ shown: wasShown.yes })
      .where("material_id", "=", materialId)
      .where("revision", "=", revision)
      .where("shown", "=", wasShown.maybe)
      .execute();
    const past = await tx
      .updateTable("material_revisions")
      .set({ withdrawn })
      .where("material_id", "=", materialId)
      .where("revision", "=", revision)
      .returning(["shown", "withdrawn"])
      .executeTakeFirst();
    if (past === undefined)
      throw new Refusal("not_found", `This material has no revision ${revision}. Reload its history.`);
    emit(materialUpdated, { materialId, courseId: row.course_id });
    return { materialId, revision, access: accessOf(past) };
  },
});
