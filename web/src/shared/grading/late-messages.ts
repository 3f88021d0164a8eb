import { addMessages } from "../../ui/text.ts";
import late from "../en/late.json";

addMessages(late);

declare module "../../ui/text.ts" {
  interface Catalogs {
    late: typeof late;
  }
}
