import { addMessages } from "../../ui/text.ts";
import notices from "./en/notices.json";

addMessages(notices);

declare module "../../ui/text.ts" {
  interface Catalogs {
    notices: typeof notices;
  }
}
