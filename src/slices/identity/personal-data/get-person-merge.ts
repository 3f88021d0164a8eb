import { z } from "zod";
import { present } from "#base/assert.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { findPerson } from "../people/people.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { mergeById, mergeOfRow, PersonMerge } from "./merges.ts";

export const getPersonMerge = operation({
  name: "identity.getPersonMerge",
  summary: "Returns the progress of a merge of two accounts, and what it moved.",
  kind: "read",
  input: z.strictObject({ mergeId: idField }),
  output: PersonMerge,
  policy: hasRole("admin"),
  async handle({ input, db }) {
    const row = await mergeById(db, input.mergeId);
    return mergeOfRow(db, row, present(await findPerson(db, row.into_id), "a merge ends in an account"));
  },
});
