import identity from "./en/identity.json";
import { addMessages } from "../../ui/text.ts";

addMessages(identity);

declare module "../../ui/text.ts" {
  interface Catalogs {
    identity: typeof identity;
  }
}
