import { addMessages } from "../../ui/text.ts";
import threads from "./en/forum.json";

addMessages(threads);

declare module "../../ui/text.ts" {
  interface Catalogs {
    threads: typeof threads;
  }
}
