import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { versionField } from "#slices/courses/api.ts";
import { appealIdField, appealRows, gradesAppeal } from "../grading/grading-policy.ts";
import { Appeal } from "../grading/grading-schema.ts";
import { operation } from "../tables.ts";
import { appealsForGraders } from "./appeal.ts";

/** Lets a student appeal again against the same release, even after the deadline. */
export const reopenAppeal = operation({
  name: "assignments.reopenAppeal",
  summary: "Lets a student request another regrade after an answer.",
  kind: "command",
  input: z.strictObject({ appealId: appealIdField, version: versionField("the regrade request") }),
  output: Appeal,
  policy: gradesAppeal,
  refusals: { stale_version: "conflict", appeal_open: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now }) {
    await appealRows.requireVersion(tx, row, input.version);
    if (row.state === "open")
      throw new Refusal("appeal_open", "This regrade request hasn't been answered yet. Answer it instead.");
    const updated = await appealRows.update({ tx, actor, now }, row, { reopened: 1 });
    return present((await appealsForGraders(tx, [updated]))[0], "one row makes one appeal");
  },
});
