import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";

/** Removes a term and its dates. Its courses stay and keep the name. */
export const removeTerm = operation({
  name: "courses.removeTerm",
  summary: "Removes a term and its dates. Its courses stay and keep the term's name.",
  kind: "command",
  input: z.strictObject({ termId: idField("This term doesn't exist.") }),
  output: z.object({ name: z.string() }),
  policy: hasRole("admin"),
  refusals: { unknown_term: "not_found" },
  async handle({ input, tx }) {
    const row = await tx
      .deleteFrom("terms")
      .where("id", "=", input.termId)
      .returning("name")
      .executeTakeFirst();
    if (row === undefined)
      throw new Refusal("unknown_term", "This term doesn't exist.", { kind: "not_found" });
    return row;
  },
});
