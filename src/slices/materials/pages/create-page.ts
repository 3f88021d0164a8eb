import { z } from "zod";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { addingRefusals, addMaterial, emptyRevision } from "../material/new-material.ts";
import { shownToStaff } from "../reading/viewing.ts";
import {
  descriptionField,
  Material,
  moduleIdField,
  pageTextField,
  publishedField,
  titleField,
} from "../schema.ts";
import { operation } from "../tables.ts";

/** Adds a page to the end of a module, with or without text. */
export const createPage = operation({
  name: "materials.createPage",
  summary: "Adds a page, written in Markdown, to the course materials.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    moduleId: moduleIdField.default(null),
    title: titleField,
    description: descriptionField.default(""),
    text: pageTextField.default(""),
    published: publishedField.default(false),
  }),
  output: Material,
  policy: isCourseStaff,
  refusals: addingRefusals,
  async handle(context) {
    const { input, tx, now } = context;
    const row = await addMaterial(context, { ...input, kind: "page", content: emptyRevision });
    await tx
      .insertInto("material_page_texts")
      .values({ material_id: row.id, revision: 1, text: input.text })
      .execute();
    return shownToStaff(tx, row, now);
  },
});
