import assignments from "./en/assignments.json";
import { addMessages } from "../../ui/text.ts";

addMessages(assignments);

declare module "../../ui/text.ts" {
  interface Catalogs {
    assignments: typeof assignments;
  }
}
