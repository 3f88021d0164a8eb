import { z } from "zod";
import { present } from "#base/assert.ts";
import { idField } from "#slices/courses/api.ts";
import { describeCases } from "./cases.ts";
import { moderatesCase } from "./policy.ts";
import { Case } from "./schema.ts";
import { operation } from "./tables.ts";

/** Returns one case. Notifications link to it. */
export const getCase = operation({
  name: "moderation.getCase",
  summary: "Returns a reported or flagged post, with the reasons.",
  kind: "read",
  input: z.strictObject({ caseId: idField("the case") }),
  output: Case,
  whileLocked: "open",
  policy: moderatesCase,
  handle: async ({ found: { row }, db, slices }) =>
    present((await describeCases(db, slices, [row]))[0], "one row makes one case"),
});
