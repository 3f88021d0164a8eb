import { z } from "zod";
import { courseIdField } from "#slices/courses/api.ts";
import { editsBank } from "../policy.ts";
import { operation } from "../tables.ts";
import { joinNames, splitNames, tidyTags } from "./rows.ts";

/** How many categories, and how many tags, are listed. Each question could bring dozens of its own. */
const namesMax = 5_000;

/** Categories and tags exist for as long as an item has them. */
export const getBank = operation({
  name: "question-bank.getBank",
  summary: "Returns the categories and tags of the question bank.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    categories: z.array(
      z.object({
        path: z.array(z.string()),
        count: z.int().meta({ description: "Including the categories below, without archived questions." }),
      }),
    ),
    tags: z.array(z.string()),
  }),
  policy: editsBank,
  async handle({ input, db }) {
    const items = db.selectFrom("items").where("course_id", "=", input.courseId);
    const rows = await items
      .select(({ fn }) => ["category", fn.countAll().as("count"), fn.count("archived_at").as("archived")])
      .groupBy("category")
      .orderBy("category")
      .limit(namesMax)
      .execute();
    const counts = new Map<string, number>();
    for (const { category, count, archived } of rows) {
      if (counts.size >= namesMax) break;
      for (const path = splitNames(category); path.length > 0; path.pop())
        counts.set(joinNames(path), (counts.get(joinNames(path)) ?? 0) + Number(count) - Number(archived));
    }
    const tagged = await items.select("tags").distinct().execute();
    const tags = new Set<string>();
    for (const row of tagged) if (tags.size < namesMax) for (const tag of splitNames(row.tags)) tags.add(tag);
    const { compare } = new Intl.Collator("en", { numeric: true });
    return {
      categories: [...counts]
        .sort(([one], [other]) => compare(one, other))
        .map(([path, count]) => ({ path: splitNames(path), count })),
      tags: tidyTags([...tags]),
    };
  },
});
