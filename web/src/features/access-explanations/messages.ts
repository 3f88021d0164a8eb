import { addMessages } from "../../ui/text.ts";
import access from "./en/access.json";

addMessages(access);

declare module "../../ui/text.ts" {
  interface Catalogs {
    access: typeof access;
  }
}
