import { addMessages } from "../../ui/text.ts";
import grading from "../en/grading.json";

addMessages(grading);

declare module "../../ui/text.ts" {
  interface Catalogs {
    grading: typeof grading;
  }
}
