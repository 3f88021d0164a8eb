import { addMessages } from "../../../ui/text.ts";
import attempts from "../en/attempts.json";

addMessages(attempts);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    attempts: typeof attempts;
  }
}
