/** Makes the vectors for this node's index. Until a text has one, it's found by its words. */
import { present } from "#base/assert.ts";
import type { NodeSchedule } from "#kernel/declare/node-schedule.ts";
import type { SearchEngines } from "./rank.ts";

/**
 * How many texts to embed in one batch: less than a second of work. Then it's the next course's or author's turn, or the node can
 * stop.
 */
const textsAtOnce = 12;
/** The embedder doesn't announce that it works again, or that an admin has chosen another model. */
const modelCheckMs = 10_000;

export const embedPassages: NodeSchedule = {
  name: "search.embedPassages",
  everyMs: 1_000,
  run: async ({ services, now }) => (await embedNext(services)) || { until: now + modelCheckMs },
  onChange: ({ textIndex }, listener) => textIndex.onChange(listener),
};

/** Embeds a few texts. Returns false if there were none, or the model doesn't work. */
export async function embedNext({ textIndex, embedder }: SearchEngines): Promise<boolean> {
  const model = await embedder.model();
  if (model === null) return false;
  const waiting = await textIndex.textsToEmbed(model.id, textsAtOnce);
  const texts = waiting.map(({ text }) => text);
  const vectors = texts.length === 0 ? null : await embedder.embed(texts, "index");
  if (vectors === null) return false;
  await textIndex.addVectors(
    model.id,
    waiting.map(({ textKey }, at) => ({ textKey, vector: present(vectors[at], "a vector for each text") })),
  );
  return true;
}
