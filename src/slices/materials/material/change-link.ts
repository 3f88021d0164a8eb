import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { versionField } from "#slices/courses/api.ts";
import { changesMaterial, materialRows } from "../policy.ts";
import { shownToStaff } from "../reading/viewing.ts";
import { reviseMaterial } from "../revisions/revise-material.ts";
import { Material, materialIdField, revisionNoteField, urlField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireAddress } from "./link-address.ts";
import { requireThere } from "./materials.ts";
import { emptyRevision } from "./new-material.ts";

/** Changes a link's address, as a new revision. */
export const changeLink = operation({
  name: "materials.changeLink",
  summary: "Changes the address of a link. The previous address is kept as an earlier revision.",
  kind: "command",
  input: z.strictObject({
    materialId: materialIdField,
    version: versionField("the material"),
    url: urlField,
    note: revisionNoteField.default(""),
  }),
  output: Material,
  policy: changesMaterial,
  refusals: {
    stale_version: "conflict",
    material_removed: "failed_precondition",
    not_a_link: "failed_precondition",
  },
  async handle(context) {
    const { input, tx, now } = context;
    const { row } = context.found;
    requireThere(row);
    if (row.kind !== "link") throw new Refusal("not_a_link", `This material is a ${row.kind}, not a link.`);
    await materialRows.requireVersion(tx, row, input.version);
    const content = { ...emptyRevision, url: requireAddress(input.url) };
    return shownToStaff(tx, await reviseMaterial(context, row, { content, note: input.note }), now);
  },
});
