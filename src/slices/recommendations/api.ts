/** What the demo school and tests may use from recommendations. Everything else in this folder is private. */
export { countItemUseNow } from "./count-item-use.ts";
