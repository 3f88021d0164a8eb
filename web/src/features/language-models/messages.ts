import { addMessages } from "../../ui/text.ts";
import languageModels from "./en/pages.json";

addMessages(languageModels);

declare module "../../ui/text.ts" {
  interface Catalogs {
    languageModels: typeof languageModels;
  }
}
