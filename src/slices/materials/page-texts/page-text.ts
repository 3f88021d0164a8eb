/** The text of one page of a PDF: everyone who can open the material reads it, and instructors correct it. */
import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { materialUpdated } from "../events.ts";
import { changesMaterial, opensMaterial } from "../policy.ts";
import { materialIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { pdfRefusals, putText, requirePdf, textPagesMax, textsOf } from "./pdf-texts.ts";
import { pageTextCharactersMax } from "./read-page.ts";

const fields = { materialId: materialIdField, page: z.int().min(1).meta({ description: "From 1." }) };

export const getPdfText = operation({
  name: "materials.getPdfText",
  summary: "Gets a page of a PDF as text, with its formulas and a description of each figure.",
  kind: "read",
  input: z.strictObject(fields),
  output: z.object({
    markdown: z.string(),
    isByModel: z
      .boolean()
      .meta({ description: "Whether AI wrote it, even if an instructor has corrected it." }),
    version: z.int().meta({ description: "0 if the page has no text yet." }),
  }),
  policy: opensMaterial,
  async handle({ input, db, found: { row } }) {
    const text = await textsOf(db, row).selectAll().where("page", "=", input.page).executeTakeFirst();
    return {
      markdown: text?.markdown ?? "",
      isByModel: text?.is_by_model ?? false,
      version: text?.version ?? 0,
    };
  },
});

/** Search and the tutor use it a moment later. */
export const savePdfText = operation({
  name: "materials.savePdfText",
  summary: "Corrects the text of a page of a PDF.",
  kind: "command",
  input: z.strictObject({
    ...fields,
    revision: z.int().min(1).meta({ description: "Of the material whose page you have read." }),
    version: z.int().min(0).meta({ description: "Of the text that you have corrected." }),
    markdown: z.string().max(pageTextCharactersMax),
  }),
  output: z.object({ version: z.int() }),
  policy: changesMaterial,
  refusals: { ...pdfRefusals, stale_version: "conflict" },
  async handle({ input: { page, markdown, ...input }, tx, emit, found: { row } }) {
    requirePdf(row);
    if (page > Math.min(textPagesMax, row.pages ?? 0))
      throw invalidField("page", "This page can't have a text.");
    const before = await textsOf(tx, row).selectAll().where("page", "=", page).executeTakeFirst();
    if (input.revision !== row.revision || input.version !== (before?.version ?? 0))
      throw new Refusal(
        "stale_version",
        "This page has changed in the meantime. Copy your text, and reload.",
      );
    const version = input.version + 1;
    const is_by_model = before?.is_by_model ?? false;
    await putText(tx, { material_id: row.id, page, file_hash: row.sha256, markdown, is_by_model, version });
    emit(materialUpdated, { materialId: row.id, courseId: row.course_id });
    return { version };
  },
});
