import { z } from "zod";
import { readsPage } from "../policy.ts";
import { pageIdField, WebPageSummary } from "../schema.ts";
import { operation } from "../tables.ts";
import { titleOf } from "../website/websites.ts";
import { shownPage } from "./pages.ts";

/** Citations open this copy, because the original may have changed since. */
export const getWebPage = operation({
  name: "websites.getWebPage",
  summary: "Returns the article of a web page as it was fetched.",
  kind: "read",
  input: z.strictObject({ pageId: pageIdField }),
  output: z.object({
    page: WebPageSummary,
    websiteTitle: z.string(),
    text: z.string().meta({ description: "In Markdown." }),
  }),
  policy: readsPage,
  async handle({ db, input, found }) {
    const row = await db
      .selectFrom("web_pages")
      .selectAll()
      .where("id", "=", input.pageId)
      .executeTakeFirstOrThrow();
    return { page: shownPage(row), websiteTitle: titleOf(found.website), text: row.text };
  },
});
