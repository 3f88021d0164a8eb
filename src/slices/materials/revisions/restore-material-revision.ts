import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { versionField } from "#slices/courses/api.ts";
import { requireThere, rowAtRevision } from "../material/materials.ts";
import { pageText } from "../pages/pages.ts";
import { changesMaterial, materialRows } from "../policy.ts";
import { shownToStaff } from "../reading/viewing.ts";
import { Material, materialIdField, revisionField } from "../schema.ts";
import { operation } from "../tables.ts";
import { reviseMaterial } from "./revise-material.ts";

/** Restores the content of an earlier revision as a new one, so nothing in between is lost. */
export const restoreMaterialRevision = operation({
  name: "materials.restoreMaterialRevision",
  summary: "Restores an earlier revision of a material.",
  kind: "command",
  input: z.strictObject({
    materialId: materialIdField,
    version: versionField("the material"),
    revision: revisionField.meta({ description: "The revision to restore." }),
  }),
  output: Material,
  policy: changesMaterial,
  refusals: {
    stale_version: "conflict",
    material_removed: "failed_precondition",
    is_current: "failed_precondition",
    upload_expired: "failed_precondition",
  },
  async handle(context) {
    const { input, tx, now } = context;
    const { row } = context.found;
    requireThere(row);
    await materialRows.requireVersion(tx, row, input.version);
    if (input.revision === row.revision)
      throw new Refusal("is_current", "This is already the current revision.");
    const { url, file_name, media_type, bytes, sha256, pages } = await rowAtRevision(
      tx,
      row,
      input.revision,
      { seesAll: true },
    );
    const text = row.kind === "page" ? { text: await pageText(tx, row.id, input.revision) } : {};
    const restored = await reviseMaterial(context, row, {
      content: { url, file_name, media_type, bytes, sha256, pages },
      note: `Restored revision ${input.revision}`,
      ...text,
    });
    return shownToStaff(tx, restored, now);
  },
});
