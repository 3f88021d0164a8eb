import grading from "../en/grading.json";
import { addMessages } from "../../ui/text.ts";

addMessages(grading);

declare module "../../ui/text.ts" {
  interface Catalogs {
    grading: typeof grading;
  }
}
