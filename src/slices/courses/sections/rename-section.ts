import { z } from "zod";
import { foldKey } from "../course/keys.ts";
import { managesCourseOfSection } from "../members/member-policy.ts";
import { operation } from "../tables.ts";
import { requireFreeName } from "./named-sections.ts";
import { SectionName, sectionIdField, sectionNameField } from "./section-schema.ts";

/** Imports find sections by name, so the next imported file must use the new name. */
export const renameSection = operation({
  name: "courses.renameSection",
  summary: "Renames a section.",
  kind: "command",
  input: z.strictObject({ sectionId: sectionIdField, name: sectionNameField }),
  output: SectionName,
  policy: managesCourseOfSection,
  async handle({ input, found: { row }, tx }) {
    const { name } = input;
    await requireFreeName(tx, row.course_id, name, row.id);
    await tx
      .updateTable("sections")
      .set({ name, name_key: foldKey(name) })
      .where("id", "=", row.id)
      .execute();
    return { sectionId: row.id, name };
  },
});
