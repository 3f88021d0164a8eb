import { addMessages } from "../../ui/text.ts";
import webhooks from "./en/pages.json";

addMessages(webhooks);

declare module "../../ui/text.ts" {
  interface Catalogs {
    webhooks: typeof webhooks;
  }
}
