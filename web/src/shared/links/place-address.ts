import { placeAddress } from "../../../../src/shared/place-address.ts";
import type { SearchPlace, SearchResult } from "../../client/contract.ts";

/** The address of a search result, or of one place in it. A material opens with the excerpt highlighted. */
export function addressOf({ kind, path }: SearchResult, found?: SearchPlace): string {
  const quote = kind === "material" ? found?.excerpt.map(({ text }) => text).join("") : "";
  return placeAddress(path, found?.place ?? "", quote);
}
