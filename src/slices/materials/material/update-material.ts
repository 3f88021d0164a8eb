import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { versionField } from "#slices/courses/api.ts";
import { publicationOf, sayPublication } from "../contents/publication.ts";
import { materialUpdated } from "../events.ts";
import { changesMaterial, materialRows } from "../policy.ts";
import { shownToStaff } from "../reading/viewing.ts";
import { shownSoFar } from "../revisions/shown-revisions.ts";
import {
  descriptionField,
  isSyllabusField,
  Material,
  materialIdField,
  publishedField,
  titleField,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { datesOf, requireThere } from "./materials.ts";
import { unmarkOtherSyllabus } from "./syllabus.ts";

/** Changes the given fields. Refuses if someone else has changed the material in the meantime. */
export const updateMaterial = operation({
  name: "materials.updateMaterial",
  summary:
    "Changes a material's title or description, publishes or unpublishes it, or makes it the syllabus.",
  kind: "command",
  input: z.strictObject({
    materialId: materialIdField,
    version: versionField("the material"),
    title: titleField.optional(),
    description: descriptionField.optional(),
    published: publishedField.optional(),
    isSyllabus: isSyllabusField.optional(),
  }),
  output: Material,
  policy: changesMaterial,
  refusals: { stale_version: "conflict", material_removed: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    requireThere(row);
    await materialRows.requireVersion(tx, row, input.version);
    const { published } = input;
    // Publishing or unpublishing by hand also removes the date for it.
    const dates = published === undefined ? datesOf(row) : { ...datesOf(row), published, publishAt: null };
    const publication = publicationOf(row, dates, now);
    if (input.isSyllabus) await unmarkOtherSyllabus({ tx, actor, now, emit }, row);
    const updated = await materialRows.update({ tx, actor, now }, row, {
      title: cleanLine(input.title ?? row.title),
      description: input.description ?? row.description,
      is_syllabus: input.isSyllabus ?? row.is_syllabus,
      ...publication.changes,
      revision_shown: await shownSoFar(tx, row, now),
    });
    emit(materialUpdated, { materialId: row.id, courseId: row.course_id });
    sayPublication(emit, row, publication);
    return shownToStaff(tx, updated, now);
  },
});
