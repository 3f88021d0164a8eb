import { addMessages } from "../../../ui/text.ts";
import study from "../en/study.json";

addMessages(study);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    study: typeof study;
  }
}
