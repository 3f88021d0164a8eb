import { addMessages } from "../../ui/text.ts";
import quantities from "../en/quantities.json";

addMessages(quantities);

declare module "../../ui/text.ts" {
  interface Catalogs {
    quantities: typeof quantities;
  }
}
