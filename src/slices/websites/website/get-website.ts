import { z } from "zod";
import { seesWebsite } from "../policy.ts";
import { Website, websiteIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { showWebsite } from "./show-websites.ts";

/** For instructors, `lastRun` shows the progress of a run. */
export const getWebsite = operation({
  name: "websites.getWebsite",
  summary: "Shows a website, and when it was last checked.",
  kind: "read",
  input: z.strictObject({ websiteId: websiteIdField }),
  output: Website,
  policy: seesWebsite,
  handle: (context) => showWebsite(context.db, context, context.input.websiteId),
});
