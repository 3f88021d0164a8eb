import observers from "./en/observers.json";
import { addMessages } from "../../ui/text.ts";

addMessages(observers);

declare module "../../ui/text.ts" {
  interface Catalogs {
    observers: typeof observers;
  }
}
