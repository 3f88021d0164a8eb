/** The texts about one student's grades. The gradebook opens without them. */
import { addMessages } from "../../ui/text.ts";
import calculation from "./en/calculation.json";

addMessages(calculation);

declare module "../../ui/text.ts" {
  interface Catalogs {
    gradeCalculation: typeof calculation;
  }
}
