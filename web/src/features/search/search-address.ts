/** The search parameters of the results page. */
import { searchKinds } from "../../shared/features.ts";

export interface SearchAddress {
  readonly q?: string;
  readonly kind?: string;
  readonly course?: string;
}

export function isSearchKind(given: unknown): given is string {
  return searchKinds.some((kind) => kind === given);
}
