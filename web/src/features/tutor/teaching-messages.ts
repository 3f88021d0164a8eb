import { addMessages } from "../../ui/text.ts";
import teaching from "./en/teaching.json";

addMessages(teaching);

declare module "../../ui/text.ts" {
  interface Catalogs {
    tutorTeaching: typeof teaching;
  }
}
