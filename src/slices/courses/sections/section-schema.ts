/** The nouns and limits of sections. */
import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import { idField } from "../schema.ts";

export const sectionsMax = 100;
export const sectionNameLengthMax = 80;

export const sectionNameField = lineField(sectionNameLengthMax, "Its name, such as Tuesday lab.").regex(
  /^[^;]*$/,
  "A section's name can't contain a semicolon.",
);

export const sectionIdField = idField("the section");

/** The input field that filters a list of students by section. Pass its value to `visibleStudents`. */
export const sectionFilterField = idField("a section, to see only its students").optional();

export const SectionName = z.object({ sectionId: z.string(), name: z.string() }).meta({ id: "SectionName" });
export type SectionName = z.infer<typeof SectionName>;
