import { addMessages } from "../../ui/text.ts";
import identity from "./en/identity.json";

addMessages(identity);

declare module "../../ui/text.ts" {
  interface Catalogs {
    identity: typeof identity;
  }
}
