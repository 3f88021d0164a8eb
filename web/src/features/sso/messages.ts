import { addMessages } from "../../ui/text.ts";
import sso from "./en/pages.json";

addMessages(sso);

declare module "../../ui/text.ts" {
  interface Catalogs {
    sso: typeof sso;
  }
}
