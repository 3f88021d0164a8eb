import { addMessages } from "../../ui/text.ts";
import materials from "./en/materials.json";

addMessages(materials);

declare module "../../ui/text.ts" {
  interface Catalogs {
    materials: typeof materials;
  }
}
