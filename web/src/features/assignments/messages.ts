import { addMessages } from "../../ui/text.ts";
import assignments from "./en/assignments.json";

addMessages(assignments);

declare module "../../ui/text.ts" {
  interface Catalogs {
    assignments: typeof assignments;
  }
}
