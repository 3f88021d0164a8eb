import { addMessages } from "../../ui/text.ts";
import imports from "./en/imports.json";

addMessages(imports);

declare module "../../ui/text.ts" {
  interface Catalogs {
    imports: typeof imports;
  }
}
