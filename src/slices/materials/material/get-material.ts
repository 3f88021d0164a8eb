import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { textsOf } from "../page-texts/pdf-texts.ts";
import { seesAsStudent, seesMaterial } from "../policy.ts";
import { materialsAsSeen, studentViewer, viewerOf } from "../reading/viewing.ts";
import { asPersonField, Material, materialIdField, revisionField } from "../schema.ts";
import { operation } from "../tables.ts";
import { rowAtRevision } from "./materials.ts";

/** Returns the details of a material, without its bytes. If it is locked, only its title and what unlocks it. */
export const getMaterial = operation({
  name: "materials.getMaterial",
  summary: "Returns a material's title, description and state, in its current or an earlier revision.",
  kind: "read",
  input: z.strictObject({
    materialId: materialIdField,
    revision: revisionField.optional(),
    asPersonId: asPersonField,
  }),
  output: Material,
  policy: seesAsStudent(seesMaterial),
  async handle({ input, found: { row: current, access }, actor, db, now, slices }) {
    const viewer = input.asPersonId === undefined ? viewerOf(actor, access) : studentViewer(input.asPersonId);
    const row = await rowAtRevision(db, current, input.revision, viewer);
    const [seen] = await materialsAsSeen(db, { ...viewer, slices }, [row], now);
    if (seen === undefined)
      throw new Refusal("not_found", "This student can't see the material because it's a draft.");
    const isOpenPdf =
      seen.file?.mediaType === "application/pdf" && seen.locks.length === 0 && row.sha256 === current.sha256;
    const hasPageTexts =
      isOpenPdf && (await textsOf(db, row).select("page").limit(1).executeTakeFirst()) !== undefined;
    return { ...seen, latestRevision: current.revision, ...(hasPageTexts && { hasPageTexts }) };
  },
});
