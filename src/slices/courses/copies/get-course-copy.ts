import { z } from "zod";
import { present } from "#base/assert.ts";
import { askedForCopy } from "../policy.ts";
import { CourseCopy, idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { copiesOf } from "./copies.ts";

/** Returns the progress and result of a copy that you started. */
export const getCourseCopy = operation({
  name: "courses.getCourseCopy",
  summary: "Returns the progress and result of copying a course.",
  kind: "read",
  input: z.strictObject({ copyId: idField("the copy") }),
  output: CourseCopy,
  policy: askedForCopy,
  async handle({ input, db }) {
    const row = await db
      .selectFrom("course_copies")
      .selectAll()
      .where("id", "=", input.copyId)
      .executeTakeFirstOrThrow();
    const [copy] = await copiesOf(db, [row]);
    return present(copy, "one row makes one copy");
  },
});
