import { addMessages } from "../../ui/text.ts";
import forum from "./en/forum.json";

addMessages(forum);

declare module "../../ui/text.ts" {
  interface Catalogs {
    forum: typeof forum;
  }
}
