import { z } from "zod";
import { outlineChanged } from "../events.ts";
import { CourseOutline, headingIdField, idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { outlineOf } from "./outline.ts";
import { placeHeading } from "./outline-order.ts";
import { changesHeading } from "./outline-policy.ts";

/** Moves a heading with its modules, after another one or to the front. Returns the new outline. */
export const moveHeading = operation({
  name: "courses.moveHeading",
  summary: "Moves a heading with its modules to another place in the course.",
  kind: "command",
  input: z.strictObject({
    headingId: headingIdField,
    afterHeadingId: idField("the heading to place it after").nullable(),
  }),
  output: CourseOutline,
  policy: changesHeading,
  async handle({ input, found: { courseId }, tx, emit }) {
    await placeHeading(tx, { courseId, headingId: input.headingId, after: input.afterHeadingId });
    emit(outlineChanged, { courseId });
    return outlineOf(tx, courseId, { drafts: true });
  },
});
