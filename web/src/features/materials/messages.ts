import materials from "./en/materials.json";
import { addMessages } from "../../ui/text.ts";

addMessages(materials);

declare module "../../ui/text.ts" {
  interface Catalogs {
    materials: typeof materials;
  }
}
