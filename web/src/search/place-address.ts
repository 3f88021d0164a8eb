import type { SearchPlace, SearchResult } from "../contract.ts";

/** The address of a search result, or of one place in it. */
export function addressOf({ path }: SearchResult, place?: SearchPlace): string {
  return `${path}${hashOf(place)}`;
}

function hashOf(place: SearchPlace | undefined): string {
  if (place === undefined) return "";
  if (place.page !== null) return `#page=${place.page}`;
  if (place.headingNumber !== null) return `#heading=${place.headingNumber}`;
  return place.answerId === null ? "" : `#answer=${place.answerId}`;
}
