import { z } from "zod";
import { titleField } from "#slices/courses/api.ts";
import { changesWebsite } from "../policy.ts";
import { lastRunOf } from "../runs/runs.ts";
import { CheckInterval, pagesMaxField, Website, websiteIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { showWebsite } from "./show-websites.ts";
import { changeWebsite, nextRunAt } from "./websites.ts";

/** A new limit applies from the next run on. */
export const updateWebsite = operation({
  name: "websites.updateWebsite",
  summary: "Changes the title of a website, how often it's checked, or its limit of pages.",
  kind: "command",
  input: z.strictObject({
    websiteId: websiteIdField,
    title: titleField.optional(),
    interval: CheckInterval.optional(),
    pagesMax: pagesMaxField.optional(),
  }),
  output: Website,
  policy: changesWebsite,
  async handle(context) {
    const { tx, input } = context;
    const { website } = context.found;
    const changes = {
      title: input.title ?? website.title,
      check_interval: input.interval ?? website.check_interval,
      pages_max: input.pagesMax ?? website.pages_max,
    };
    const { ended_at: endedAt = null, problem = null } = (await lastRunOf(tx, website)) ?? {};
    const next_run_at =
      endedAt === null || website.library_id !== null
        ? website.next_run_at
        : nextRunAt({ ...website, ...changes }, { endedAt, hasFailed: problem !== null });
    await changeWebsite(tx, website.id, { ...changes, next_run_at });
    return showWebsite(tx, context, website.id);
  },
});
