import queries from "./en/queries.json";
import { addMessages } from "../../ui/text.ts";

addMessages(queries);

declare module "../../ui/text.ts" {
  interface Catalogs {
    queries: typeof queries;
  }
}
