import { addMessages } from "../../ui/text.ts";
import progress from "./en/progress.json";

addMessages(progress);

declare module "../../ui/text.ts" {
  interface Catalogs {
    progress: typeof progress;
  }
}
