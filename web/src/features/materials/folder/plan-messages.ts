/** The texts of the dialog with the proposed modules. They are apart, because those in `messages.ts` load with every page. */
import { addMessages } from "../../../ui/text.ts";
import folderPlan from "../en/folder-plan.json";
import "./messages.ts";

addMessages(folderPlan);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    folderPlan: typeof folderPlan;
  }
}
