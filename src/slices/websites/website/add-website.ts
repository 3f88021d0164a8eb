import { z } from "zod";
import { normalizedUrl, urlLengthMax } from "#engines/crawler/addresses.ts";
import { OutboundFailure } from "#engines/outbound/port.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { changedBy, courseIdField } from "#slices/courses/api.ts";
import { addsWebsites } from "../policy.ts";
import { startRun } from "../runs/runs.ts";
import { CheckInterval, pagesMaxField, Website, websitesMax } from "../schema.ts";
import { inLibrary, operation, type WebsitesTable } from "../tables.ts";
import { showWebsite } from "./show-websites.ts";
import { keptWebsites } from "./websites.ts";

/**
 * Starts the first run. If the school's library has the same address, the course gets its pages from there, so that the
 * website is only fetched once.
 */
export const addWebsite = operation({
  name: "websites.addWebsite",
  summary: "Adds a page, a site, a sitemap or a feed to a course, or to the school's library.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField.optional().meta({ description: "Leave out for the school's library." }),
    url: lineField(urlLengthMax, "The address of a page, a sitemap, or an RSS or Atom feed."),
    followsLinks: z
      .boolean()
      .default(true)
      .meta({ description: "For a page: whether to add the pages below its address too." }),
    interval: CheckInterval.default("weekly"),
    pagesMax: pagesMaxField.default(300),
  }),
  output: Website,
  policy: addsWebsites,
  refusals: { website_exists: "conflict", too_many_websites: "failed_precondition" },
  async prepare({ input, services }) {
    const url = normalizedUrl(input.url.includes("://") ? input.url : `https://${input.url}`);
    if (url === null)
      throw invalidField(
        "url",
        "Enter an address that starts with https://, without a user name or password.",
      );
    await services.websiteOutbound.check(url).catch((error: unknown) => {
      if (!(error instanceof OutboundFailure)) throw error;
      const { hostname } = new URL(url);
      throw invalidField(
        "url",
        error.kind === "private_address"
          ? `The server ${hostname} is in a private network. To allow it, the operator must add it to the setting website-networks.`
          : error.message,
      );
    });
    return url;
  },
  async handle(context) {
    const { input, tx, actor, newId, facts: url } = context;
    const { courseId } = context.found;
    const places = await keptWebsites(tx).where("course_id", "in", [courseId, inLibrary]).execute();
    const others = places.filter((each) => each.course_id === courseId);
    if (others.some((each) => each.url === url))
      throw new Refusal("website_exists", "This address has already been added.");
    const max = websitesMax[courseId === inLibrary ? "library" : "course"];
    if (others.length >= max)
      throw new Refusal("too_many_websites", `You can add at most ${max} websites here. Remove one first.`);
    const shared = places.find((each) => each.url === url && (each.kind !== "page") === input.followsLinks);
    const website: WebsitesTable = {
      id: newId(),
      course_id: courseId,
      library_id: shared?.id ?? null,
      url,
      kind: shared?.kind ?? (input.followsLinks ? "site" : "page"),
      title: shared?.title ?? "",
      check_interval: shared?.check_interval ?? input.interval,
      pages_max: shared?.pages_max ?? input.pagesMax,
      last_run_id: null,
      checked_at: null,
      next_run_at: null,
      created_by: changedBy(actor),
      removed_at: null,
    };
    await tx.insertInto("websites").values(website).execute();
    await startRun(context, website, "fetch");
    return showWebsite(tx, context, website.id);
  },
});
