/** Drafts of pages: saved while typing, and only visible to the author. */

import { z } from "zod";
import { ownIdOf } from "#kernel/access/view.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { requireThere } from "../material/materials.ts";
import { changesMaterial } from "../policy.ts";
import { materialIdField, PageDraft, pageTextField, revisionField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requirePage } from "./pages.ts";

/** Saves the draft, replacing the previous one. */
export const savePageDraft = operation({
  name: "materials.savePageDraft",
  summary: "Saves your private draft of a page. Others see it only after you save the page.",
  kind: "command",
  input: z.strictObject({
    materialId: materialIdField,
    baseRevision: revisionField.meta({ description: "The revision that you started from." }),
    text: pageTextField,
  }),
  output: PageDraft,
  policy: changesMaterial,
  refusals: { material_removed: "failed_precondition", not_a_page: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now }) {
    requireThere(row);
    requirePage(row);
    const draft = { revision: Math.min(input.baseRevision, row.revision), text: input.text, saved_at: now };
    await tx
      .insertInto("material_page_drafts")
      .values({ material_id: row.id, person_id: personOf(actor).personId, ...draft })
      .onConflict((conflict) => conflict.columns(["material_id", "person_id"]).doUpdateSet(draft))
      .execute();
    return { materialId: row.id, baseRevision: draft.revision, text: draft.text, savedAt: now };
  },
});

/** Returns the draft, for example on another device. */
export const getPageDraft = operation({
  name: "materials.getPageDraft",
  summary: "Returns your unsaved draft of a page.",
  kind: "read",
  input: z.strictObject({ materialId: materialIdField }),
  output: z.object({ draft: PageDraft.nullable().meta({ description: "Null if you have no draft." }) }),
  policy: changesMaterial,
  async handle({ input, actor, db }) {
    const personId = ownIdOf(actor);
    if (personId === null) return { draft: null };
    const row = await db
      .selectFrom("material_page_drafts")
      .selectAll()
      .where("material_id", "=", input.materialId)
      .where("person_id", "=", personId)
      .executeTakeFirst();
    if (row === undefined) return { draft: null };
    const { material_id, revision, text, saved_at } = row;
    return { draft: { materialId: material_id, baseRevision: revision, text, savedAt: saved_at } };
  },
});

/** Discards the draft. It's safe to repeat. */
export const discardPageDraft = operation({
  name: "materials.discardPageDraft",
  summary: "Deletes your unsaved draft of a page.",
  kind: "command",
  input: z.strictObject({ materialId: materialIdField }),
  output: z.object({ materialId: z.string() }),
  policy: changesMaterial,
  async handle({ input, actor, tx }) {
    await tx
      .deleteFrom("material_page_drafts")
      .where("material_id", "=", input.materialId)
      .where("person_id", "=", personOf(actor).personId)
      .execute();
    return { materialId: input.materialId };
  },
});
