/** An embedder that follows the school's choice of model, without a restart. */
import type { Clock } from "#base/clock.ts";
import { type Embedder, noEmbedder } from "./port.ts";

export interface EmbedderChoice {
  /** Changes whenever the choice does. */
  readonly key: string;
  open(): Embedder;
}

const recheckMs = 1_000;

/**
 * `choose` is asked at most once a second, and only while the embedder is used. If it fails, the last choice stays.
 * There is no model before the first answer: vectors of a wrong one would replace the whole index.
 */
export function switchingEmbedder(choose: () => Promise<EmbedderChoice>, clock: Clock): Embedder {
  let current = { key: "", embedder: noEmbedder };
  let checkedAt = Number.NEGATIVE_INFINITY;
  let checking: Promise<void> | null = null;
  let isClosed = false;

  async function check(): Promise<void> {
    const choice = await choose().catch(() => null);
    checkedAt = clock.monotonic();
    if (choice === null || choice.key === current.key || isClosed) return;
    const old = current.embedder;
    current = { key: choice.key, embedder: choice.open() };
    await old.close();
  }

  async function chosen(): Promise<Embedder> {
    if (!isClosed && clock.monotonic() - checkedAt >= recheckMs)
      checking ??= check().finally(() => (checking = null));
    // Only wait for the first choice. Later checks run in the background, so that no question waits for the store.
    if (current.key === "") await checking;
    return current.embedder;
  }

  return {
    model: async () => (await chosen()).model(),
    embed: async (texts, use) => (await chosen()).embed(texts, use),
    knownWords: async (words) => (await chosen()).knownWords(words),
    status: async () => (await chosen()).status(),
    async close() {
      isClosed = true;
      await checking;
      await current.embedder.close();
    },
  };
}
