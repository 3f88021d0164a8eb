import { placeAddress } from "../../../../src/shared/place-address.ts";
import type { SearchPlace, SearchResult } from "../../client/contract.ts";

/** The address of a search result, or of one place in it. A material opens with the excerpt highlighted, and a page as text if that was found. */
export function addressOf(
  { kind, path }: Pick<SearchResult, "kind" | "path">,
  found?: Pick<SearchPlace, "place" | "excerpt" | "pageText">,
): string {
  const quote = kind === "material" ? found?.excerpt.map(({ text }) => text).join("") : "";
  const place = found?.place ?? "";
  return placeAddress(path, found?.pageText ? `${place}&text` : place, quote);
}
