/** What a call to a model costs. */
import type { Usage } from "./port.ts";

/** Prices per million tokens. The same numbers are the price of one token in millionths of the currency. */
export interface Prices {
  readonly inputPrice: number;
  readonly outputPrice: number;
  /** For input from the provider's cache. Null if it's no cheaper. */
  readonly cachedPrice: number | null;
}

/** What the providers that charge for filling their cache add to the price of those tokens. */
const cacheWriteSurcharge = 0.25;

/** The cost of a call, in millionths of the currency. */
export function costOf(
  { inputPrice, outputPrice, cachedPrice }: Prices,
  { inputTokens, outputTokens, cacheReadTokens = 0, cacheWriteTokens = 0 }: Usage,
): number {
  const cached = Math.min(cacheReadTokens, inputTokens);
  const fresh = inputTokens - cached + cacheWriteSurcharge * cacheWriteTokens;
  return Math.ceil(fresh * inputPrice + cached * (cachedPrice ?? inputPrice) + outputTokens * outputPrice);
}
