import { addMessages } from "../../ui/text.ts";
import lti from "./en/pages.json";

addMessages(lti);

declare module "../../ui/text.ts" {
  interface Catalogs {
    lti: typeof lti;
  }
}
