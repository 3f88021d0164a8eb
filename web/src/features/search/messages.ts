import search from "./en/search.json";
import { addMessages } from "../../ui/text.ts";

addMessages(search);

declare module "../../ui/text.ts" {
  interface Catalogs {
    search: typeof search;
  }
}
