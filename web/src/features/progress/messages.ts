import progress from "./en/progress.json";
import { addMessages } from "../../ui/text.ts";

addMessages(progress);

declare module "../../ui/text.ts" {
  interface Catalogs {
    progress: typeof progress;
  }
}
