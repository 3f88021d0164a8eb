import { addMessages } from "../../ui/text.ts";
import observers from "./en/observers.json";

addMessages(observers);

declare module "../../ui/text.ts" {
  interface Catalogs {
    observers: typeof observers;
  }
}
