import { z } from "zod";
import { signedIn } from "#kernel/declare/policy.ts";
import { Term, termsMax, UnlistedTerm } from "../schema.ts";
import { operation } from "../tables.ts";
import { coursesByTerm, termOf } from "./terms.ts";

/** Lists the terms, latest first, and names that courses use as their term without there being one. */
export const listTerms = operation({
  name: "courses.listTerms",
  summary: "Lists the school's terms and their dates, latest first.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    items: z.array(Term),
    unlisted: z.array(UnlistedTerm).meta({
      description:
        "Terms that courses use but that have no dates yet. To add dates, create a term with the same name.",
    }),
  }),
  policy: signedIn,
  async handle({ db }) {
    const rows = await db
      .selectFrom("terms")
      .selectAll()
      .orderBy("first_day", "desc")
      .orderBy("id", "desc")
      .limit(termsMax)
      .execute();
    const counts = await coursesByTerm(db);
    const listed = new Set(rows.map((row) => row.name_key));
    return {
      items: rows.map((row) => termOf(row, counts.get(row.name_key)?.courses ?? 0)),
      unlisted: [...counts]
        .filter(([key]) => !listed.has(key))
        .map(([, { name, courses }]) => ({ name, courses })),
    };
  },
});
