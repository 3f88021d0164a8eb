import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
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
        .meta({ description: "The position of the index in the event log. -1 while it's being built." }),
      eventLogPosition: z.int().meta({ description: "The latest position in the event log." }),
      entries: z
        .int()
        .meta({ description: "The number of pages, sections, answers and other texts in the index." }),
      queuedFiles: z.int().meta({ description: "The number of files that haven't been read yet." }),
      failedFiles: z
        .int()
        .meta({ description: "The number of files whose text couldn't be read. Their titles can be found." }),
      bytes: z.int().meta({ description: "The size of the index." }),
      entriesWithoutVector: z
        .int()
        .meta({ description: "The number of texts that can't be found by meaning yet." }),
      model: z
        .string()
        .nullable()
        .meta({ description: "The name of the embedding model. Null if it's turned off." }),
      modelProblem: serverText.nullable().meta({
        description: "Why the model doesn't work, and what to do. Until then, only words are found.",
      }),
    })
    .meta({ id: "IndexState" }),
  policy: hasRole("admin"),
  recheckMs: () => 5_000,
  async prepare({ textIndex, embedder }) {
    const { model, problem: modelProblem } = await embedder.status();
    return { position: textIndex.knownPosition, ...(await textIndex.status()), model, modelProblem };
  },
  handle: async ({ db, facts }) => ({ ...facts, eventLogPosition: await eventLogEnd(db) }),
});
