import system from "./en/system.json";
import { addMessages } from "../../ui/text.ts";

addMessages(system);

declare module "../../ui/text.ts" {
  interface Catalogs {
    system: typeof system;
  }
}
