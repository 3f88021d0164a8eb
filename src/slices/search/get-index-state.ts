import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { eventLogEnd } from "#kernel/events/event-log-ends.ts";
import { operation } from "./tables.ts";

export const getIndexState = operation({
  name: "search.getIndexState",
  summary:
    "Returns the state of this node's search index, what it contains, and which files couldn't be read.",
  kind: "read",
  input: z.strictObject({}),
  output: z
    .object({
      position: z
        .int()
        .meta({ description: "The position of the index in the feed. -1 while it's being built." }),
      feedPosition: z.int().meta({ description: "The latest position in the feed." }),
      entries: z
        .int()
        .meta({ description: "The number of pages, sections, answers and other texts in the index." }),
      queuedFiles: z.int().meta({ description: "The number of files that haven't been read yet." }),
      failedFiles: z
        .int()
        .meta({ description: "The number of files whose text couldn't be read. Their titles can be found." }),
      bytes: z.int().meta({ description: "The size of the index." }),
    })
    .meta({ id: "IndexState" }),
  policy: hasRole("admin"),
  prepare: async ({ textIndex }) => ({ position: textIndex.knownPosition, ...(await textIndex.status()) }),
  handle: async ({ db, facts }) => ({ ...facts, feedPosition: await eventLogEnd(db) }),
});
