import grades from "./en/grades.json";
import "../progress/messages.ts";
import { addMessages } from "../../ui/text.ts";

addMessages(grades);

declare module "../../ui/text.ts" {
  interface Catalogs {
    grades: typeof grades;
  }
}
