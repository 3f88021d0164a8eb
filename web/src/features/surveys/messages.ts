import { addMessages } from "../../ui/text.ts";
import surveys from "./en/pages.json";

addMessages(surveys);

declare module "../../ui/text.ts" {
  interface Catalogs {
    surveys: typeof surveys;
  }
}
