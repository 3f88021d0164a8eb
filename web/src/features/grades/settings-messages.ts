/** The texts for changing how grades are calculated, importing them and making them final. The gradebook opens without them. */
import { addMessages } from "../../ui/text.ts";
import settings from "./en/settings.json";

addMessages(settings);

declare module "../../ui/text.ts" {
  interface Catalogs {
    gradeSettings: typeof settings;
  }
}
