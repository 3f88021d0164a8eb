import { z } from "zod";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { shownToStaff } from "../reading/viewing.ts";
import {
  descriptionField,
  Material,
  moduleIdField,
  publishedField,
  titleField,
  urlField,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { requireAddress } from "./link-address.ts";
import { addingRefusals, addMaterial, emptyRevision } from "./new-material.ts";

/** Adds a link to the end of a module. It is a draft unless you publish it. */
export const addLink = operation({
  name: "materials.addLink",
  summary: "Adds a link to a web page to the course materials.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    moduleId: moduleIdField.default(null),
    title: titleField,
    description: descriptionField.default(""),
    url: urlField,
    published: publishedField.default(false),
  }),
  output: Material,
  policy: isCourseStaff,
  refusals: addingRefusals,
  async handle(context) {
    const { input, tx, now } = context;
    const content = { ...emptyRevision, url: requireAddress(input.url) };
    return shownToStaff(tx, await addMaterial(context, { ...input, kind: "link", content }), now);
  },
});
