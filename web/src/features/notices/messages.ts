import notices from "./en/notices.json";
import { addMessages } from "../../ui/text.ts";

addMessages(notices);

declare module "../../ui/text.ts" {
  interface Catalogs {
    notices: typeof notices;
  }
}
