import { z } from "zod";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { opensMaterial } from "../policy.ts";
import { viewerOf } from "../reading/viewing.ts";
import { materialIdField, revisionField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireFile, rowAtRevision } from "./materials.ts";

/** Returns the file of a material. */
export const getCourseMaterial = operation({
  name: "materials.getCourseMaterial",
  summary: "Downloads the file of a material, in its current or an earlier revision.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ materialId: materialIdField, revision: revisionField.optional() }),
  output: FileReference,
  policy: opensMaterial,
  refusals: { no_file: "failed_precondition" },
  async handle({ input, found: { row, access }, actor, db }) {
    const viewer = viewerOf(actor, access);
    return requireFile(await rowAtRevision(db, row, input.revision, viewer));
  },
});
