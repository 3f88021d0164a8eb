import { addMessages } from "../../../ui/text.ts";
import itemInputs from "../en/inputs.json";

addMessages(itemInputs);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    itemInputs: typeof itemInputs;
  }
}
