import { addMessages } from "../../ui/text.ts";
import queries from "./en/queries.json";

addMessages(queries);

declare module "../../ui/text.ts" {
  interface Catalogs {
    queries: typeof queries;
  }
}
