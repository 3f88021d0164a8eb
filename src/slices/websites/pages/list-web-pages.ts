import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { seesWebsite } from "../policy.ts";
import { WebPageSummary, websiteIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { pageHeads, shownPage } from "./pages.ts";

/** In the order in which they were found. */
export const listWebPages = operation({
  name: "websites.listWebPages",
  summary: "Lists the pages of a website with their metadata.",
  kind: "read",
  input: z.strictObject({ websiteId: websiteIdField, ...pageFields }),
  output: pageOf(WebPageSummary),
  policy: seesWebsite,
  async handle({ db, input }) {
    const articles = pageHeads(db).where("website_id", "=", input.websiteId).where("edition", "!=", "");
    const { items, nextCursor } = await pageById(articles, input, "oldest first");
    return { items: items.map(shownPage), nextCursor };
  },
});
