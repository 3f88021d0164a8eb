import { z } from "zod";
import { problemCoaching } from "#contributions/coaching.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";

/** Separate from `storeTurn`, because help also counts if its conversation is deleted before the answer ends. */
export const noteHelp = operation({
  name: "tutor.noteHelp",
  summary: "Records that the tutor helped a student with a part of a practice problem.",
  kind: "command",
  isPrivate: true,
  input: z.strictObject({
    courseId: z.string(),
    personId: z.string(),
    problemId: z.string(),
    partId: z.int(),
  }),
  output: z.object({}),
  policy: systemOnly,
  async handle(context) {
    await problemCoaching.of(context.slices)[0]?.noteHelp(context, context.input);
    return {};
  },
});
