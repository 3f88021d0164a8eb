import imports from "./en/imports.json";
import { addMessages } from "../../ui/text.ts";

addMessages(imports);

declare module "../../ui/text.ts" {
  interface Catalogs {
    imports: typeof imports;
  }
}
