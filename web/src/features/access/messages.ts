import access from "./en/access.json";
import { addMessages } from "../../ui/text.ts";

addMessages(access);

declare module "../../ui/text.ts" {
  interface Catalogs {
    access: typeof access;
  }
}
