import { addMessages } from "../../ui/text.ts";
import consent from "./en/pages.json";

addMessages(consent);

declare module "../../ui/text.ts" {
  interface Catalogs {
    consent: typeof consent;
  }
}
