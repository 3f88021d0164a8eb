import { addMessages } from "../../ui/text.ts";
import grades from "./en/grades.json";

addMessages(grades);

declare module "../../ui/text.ts" {
  interface Catalogs {
    grades: typeof grades;
  }
}
