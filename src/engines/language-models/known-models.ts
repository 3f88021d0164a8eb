/** Providers' list prices, windows and retired models, from the data in `@pydantic/genai-prices`. Nothing is downloaded. */
import { isPrivateUrl } from "./addresses.ts";
import type { Prices } from "./cost.ts";
import type { ChatServer } from "./providers.ts";

export interface KnownModel {
  /** In US dollars. Null unless both input and output have a price. */
  readonly prices: Prices | null;
  readonly contextTokens: number | null;
  readonly isRetired: boolean;
}

/** Null unless the library knows the model at this address. A gateway can charge anything for a model of the same name. */
export async function knownModel({ url, model }: Omit<ChatServer, "key">): Promise<KnownModel | null> {
  if (isPrivateUrl(url)) return null;
  const { calcPrice, findProvider } = await import("@pydantic/genai-prices");
  const provider = findProvider({ providerApiUrl: url });
  const found = provider && calcPrice({}, model.replace(/^models\//, ""), { provider });
  if (!found) return null;
  const [inputPrice, outputPrice, cachedPrice = null] = ["input_mtok", "output_mtok", "cache_read_mtok"].map(
    (name) => {
      const price = found.model_price[name];
      // Higher tiers begin far above the length of our requests.
      return typeof price === "object" ? price.base : price;
    },
  );
  return {
    prices: inputPrice && outputPrice ? { inputPrice, outputPrice, cachedPrice } : null,
    contextTokens: found.model.context_window ?? null,
    isRetired: found.model.deprecated === true,
  };
}
