import { addMessages } from "../../ui/text.ts";
import models from "./en/pages.json";

addMessages(models);

declare module "../../ui/text.ts" {
  interface Catalogs {
    models: typeof models;
  }
}
