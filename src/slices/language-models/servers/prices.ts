/** A server's prices. A hosted model without them would count toward no budget. */
import type { Prices } from "#engines/language-models/cost.ts";
import { knownModel } from "#engines/language-models/known-models.ts";
import type { ServerInput } from "../schema.ts";

export const noPrices: Prices = { inputPrice: 0, outputPrice: 0, cachedPrice: null };

/** About what all calls for one answer of the tutor take. Most of it is the course, which providers cache. */
export const typicalAnswer = { inputTokens: 22_000, cacheReadTokens: 20_000, outputTokens: 500 };

/** About what it takes to write down pages: the picture of each with the prompt, and the text that comes back. */
export const usageOfPages = (pages: number) => ({ inputTokens: 2_000 * pages, outputTokens: 1_000 * pages });

/** What the admin has entered, or else the list price. Null if the admin has to be asked. */
export async function pricesOf(
  { kind, url, name, isHosted, inputPrice, outputPrice, cachedPrice }: ServerInput,
  currency: string,
): Promise<Prices | null> {
  const isCharged = isHosted && (kind === "chat" || kind === "transcription");
  const isComplete = inputPrice !== undefined && (outputPrice !== undefined || kind !== "chat");
  const listed =
    !isCharged || isComplete
      ? noPrices
      : kind === "chat" && currency === "USD" && (await knownModel({ url, model: name }))?.prices;
  if (!listed) return null;
  return {
    inputPrice: inputPrice ?? listed.inputPrice,
    outputPrice: outputPrice ?? listed.outputPrice,
    cachedPrice: cachedPrice ?? listed.cachedPrice,
  };
}
