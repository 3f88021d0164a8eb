import { z } from "zod";
import { changesWebsite } from "../policy.ts";
import { Website, websiteIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { showWebsite } from "../website/show-websites.ts";
import { startRun } from "./runs.ts";

/** While a run is going on, it starts no other. A website from the library takes the library's pages. */
export const checkWebsite = operation({
  name: "websites.checkWebsite",
  summary: "Checks a website for changes now, or processes its raw copies again.",
  kind: "command",
  input: z.strictObject({
    websiteId: websiteIdField,
    fromRawCopies: z
      .boolean()
      .default(false)
      .meta({ description: "Read the saved copies again. Only their style sheets are fetched." }),
  }),
  output: Website,
  policy: changesWebsite,
  async handle(context) {
    const { tx, input, found } = context;
    await startRun(context, found.website, input.fromRawCopies ? "reprocess" : "fetch");
    return showWebsite(tx, context, input.websiteId);
  },
});
