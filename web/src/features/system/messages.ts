import { addMessages } from "../../ui/text.ts";
import system from "./en/system.json";

addMessages(system);

declare module "../../ui/text.ts" {
  interface Catalogs {
    system: typeof system;
  }
}
