import { z } from "zod";
import { present } from "#base/assert.ts";
import { managesCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { ensureSections, requireFreeName } from "./named-sections.ts";
import { SectionName, sectionNameField } from "./section-schema.ts";

/** Adds an empty section. `setSectionsOfPeople` fills it. */
export const createSection = operation({
  name: "courses.createSection",
  summary: "Adds a section to a course, such as a lab.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, name: sectionNameField }),
  output: SectionName,
  policy: managesCourse,
  refusals: { too_many_sections: "failed_precondition" },
  async handle(context) {
    const { input, tx } = context;
    const { name } = input;
    await requireFreeName(tx, input.courseId, name);
    const [sectionId] = await ensureSections(context, input.courseId, [name]);
    return { sectionId: present(sectionId, "one name makes one section"), name };
  },
});
