import { z } from "zod";
import { inspectsWebsite } from "../policy.ts";
import { runsKeptMax, WebsiteRun, websiteIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { shownRun } from "./runs.ts";

/** Newest first. Older runs are deleted. */
export const listWebsiteRuns = operation({
  name: "websites.listWebsiteRuns",
  summary: "Lists the latest runs of a website, with how many pages were new, changed, removed or failed.",
  kind: "read",
  input: z.strictObject({ websiteId: websiteIdField }),
  output: z.object({ items: z.array(WebsiteRun) }),
  policy: inspectsWebsite,
  async handle({ db, input }) {
    const runs = await db
      .selectFrom("website_runs")
      .selectAll()
      .where("website_id", "=", input.websiteId)
      .orderBy("id", "desc")
      .limit(runsKeptMax)
      .execute();
    return { items: runs.map(shownRun) };
  },
});
