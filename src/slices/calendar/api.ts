/** What other slices may use from the calendar. Everything else in this folder is private. */

export { weekly } from "./events-of-courses.ts";
export { gatherItems } from "./items.ts";
