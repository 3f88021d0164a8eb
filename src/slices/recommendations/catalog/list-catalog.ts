import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { exactTime } from "#base/time.ts";
import { pageFields, pageOf, pageOfList } from "#kernel/declare/paging.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { CatalogCourse } from "../schema.ts";
import { operation } from "../tables.ts";
import { describeCourse, listedCourses } from "./catalog.ts";

/** Lists the catalog by code. It's empty if the school has turned it off. */
export const listCatalog = operation({
  name: "recommendations.listCatalog",
  summary: "Lists the courses in the school's catalog, and how you can join each.",
  kind: "read",
  input: z.strictObject({
    search: z
      .string()
      .max(100)
      .default("")
      .meta({ description: "Words in the code, term, title or description." }),
    ...pageFields,
  }),
  output: pageOf(CatalogCourse),
  policy: signedIn,
  async handle({ input, actor, db, now }) {
    const words = foldText(input.search).split(/\s+/u).filter(Boolean);
    const found = (await listedCourses(db, exactTime(now)))
      .filter(({ code, term, title, summary }) => {
        const text = words.length === 0 ? "" : foldText(`${code} ${term} ${title} ${summary}`);
        return words.every((word) => text.includes(word));
      })
      .sort((one, other) => Number(one.codeKey > other.codeKey) - Number(one.codeKey < other.codeKey));
    const page = pageOfList(found, input);
    const items: CatalogCourse[] = [];
    for (const course of page.items) items.push(await describeCourse(db, course, personOf(actor).personId));
    return { ...page, items };
  },
});
