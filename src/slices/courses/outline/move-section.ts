import { z } from "zod";
import { outlineChanged } from "../events.ts";
import { CourseOutline, idField, sectionIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { outlineOf } from "./outline.ts";
import { placeSection } from "./outline-order.ts";
import { changesSection } from "./outline-policy.ts";

/** Moves a section with its modules, after another one or to the front. Returns the new outline. */
export const moveSection = operation({
  name: "courses.moveSection",
  summary: "Moves a section with its modules to another place in the course.",
  kind: "command",
  input: z.strictObject({
    sectionId: sectionIdField,
    afterSectionId: idField("the section to place it after").nullable(),
  }),
  output: CourseOutline,
  policy: changesSection,
  async handle({ input, found: { courseId }, tx, emit }) {
    await placeSection(tx, { courseId, sectionId: input.sectionId, after: input.afterSectionId });
    emit(outlineChanged, { courseId });
    return outlineOf(tx, courseId, { drafts: true });
  },
});
