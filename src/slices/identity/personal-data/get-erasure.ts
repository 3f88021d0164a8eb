import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { Erasure, erasureById, erasureOfRow } from "./erasures.ts";

/** Returns the preview of an erasure, or the report once it is done, which doesn't name anyone. */
export const getErasure = operation({
  name: "identity.getErasure",
  summary: "Returns the progress of a person's erasure: what was counted, and what is done.",
  kind: "read",
  input: z.strictObject({ erasureId: idField }),
  output: Erasure,
  policy: hasRole("admin"),
  async handle({ input, db }) {
    return erasureOfRow(db, await erasureById(db, input.erasureId));
  },
});
