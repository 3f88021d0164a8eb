import { addMessages } from "../../ui/text.ts";
import rosters from "./en/pages.json";

addMessages(rosters);

declare module "../../ui/text.ts" {
  interface Catalogs {
    rosters: typeof rosters;
  }
}
