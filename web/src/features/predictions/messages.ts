import { addMessages } from "../../ui/text.ts";
import predictions from "./en/pages.json";

addMessages(predictions);

declare module "../../ui/text.ts" {
  interface Catalogs {
    predictions: typeof predictions;
  }
}
