import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { setPublished } from "../contents/publish-materials.ts";
import { requireThere } from "../material/materials.ts";
import { emptyRevision } from "../material/new-material.ts";
import { changesMaterial } from "../policy.ts";
import { shownToStaff } from "../reading/viewing.ts";
import { reviseMaterial } from "../revisions/revise-material.ts";
import { Material, materialIdField, pageTextField, revisionField, revisionNoteField } from "../schema.ts";
import { operation } from "../tables.ts";
import { pageText, requirePage } from "./pages.ts";

/**
 * Saves the text as the page's new revision. Refuses if someone else has saved in the meantime. The draft stays, so
 * that you can compare the two. Saving the same text again changes nothing.
 */
export const savePage = operation({
  name: "materials.savePage",
  summary: "Saves the text of a page. The old text is kept as an earlier revision.",
  kind: "command",
  input: z.strictObject({
    materialId: materialIdField,
    baseRevision: revisionField.meta({
      description: "The revision that you started from. The request fails if there is a newer one.",
    }),
    text: pageTextField,
    note: revisionNoteField.default(""),
    publish: z.boolean().default(false).meta({ description: "Also publish the page, if it's a draft." }),
  }),
  output: Material,
  policy: changesMaterial,
  refusals: {
    stale_revision: "conflict",
    material_removed: "failed_precondition",
    not_a_page: "failed_precondition",
  },
  async handle(context) {
    const { input, actor, tx, now } = context;
    const { row } = context.found;
    requireThere(row);
    requirePage(row);
    if (input.baseRevision !== row.revision) {
      const by = row.revised_by;
      const name = (await peopleByIds(tx, [by])).get(by)?.name ?? "Someone";
      throw new Refusal(
        "stale_revision",
        `${name} saved revision ${row.revision} of this page in the meantime. Compare it with yours, then save again.`,
        { kind: "conflict" },
      );
    }
    await tx
      .deleteFrom("material_page_drafts")
      .where("material_id", "=", row.id)
      .where("person_id", "=", personOf(actor).personId)
      .execute();
    const { note, text } = input;
    const isSame = (await pageText(tx, row.id, row.revision)) === text;
    const saved = isSame ? row : await reviseMaterial(context, row, { content: emptyRevision, note, text });
    const publishes = input.publish && !saved.published;
    return shownToStaff(tx, publishes ? await setPublished(context, saved, true) : saved, now);
  },
});
