import { z } from "zod";
import { pageImages } from "../material/material-files.ts";
import { rowAtRevision } from "../material/materials.ts";
import { opensMaterial } from "../policy.ts";
import { viewerOf } from "../reading/viewing.ts";
import { materialIdField, PageText, revisionField } from "../schema.ts";
import { operation } from "../tables.ts";
import { pageImageOf, pageText, requirePage } from "./pages.ts";

/** Returns the Markdown of a page at a revision, with the images that it shows. */
export const getPage = operation({
  name: "materials.getPage",
  summary: "Returns the text of a page in Markdown, with its images.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({ materialId: materialIdField, revision: revisionField.optional() }),
  output: PageText,
  policy: opensMaterial,
  refusals: { not_a_page: "failed_precondition" },
  async handle({ input, found: { row, access }, actor, db }) {
    requirePage(row);
    const viewer = viewerOf(actor, access);
    const { revision } = await rowAtRevision(db, row, input.revision, viewer);
    const text = await pageText(db, row.id, revision);
    const images = await pageImages.list(db, { material_id: row.id });
    return {
      materialId: row.id,
      revision,
      text,
      // Other images may belong to a draft.
      images: images.filter(({ id }) => viewer.seesAll || text.includes(`(image:${id})`)).map(pageImageOf),
    };
  },
});
