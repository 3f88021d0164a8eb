import { addMessages } from "../../ui/text.ts";
import search from "./en/search.json";

addMessages(search);

declare module "../../ui/text.ts" {
  interface Catalogs {
    search: typeof search;
  }
}
