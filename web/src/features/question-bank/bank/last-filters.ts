import type { Filter } from "./item-list.tsx";

/**
 * The bank's last filter in each course. People come back from the editor to the list they left, and new questions start in its
 * category.
 */
export const lastFilters = new Map<string, Filter>();
