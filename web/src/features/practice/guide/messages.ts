import { addMessages } from "../../../ui/text.ts";
import guide from "../en/guide.json";

addMessages(guide);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    guide: typeof guide;
  }
}
