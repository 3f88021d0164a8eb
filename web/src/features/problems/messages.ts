import { addMessages } from "../../ui/text.ts";
import problems from "./en/pages.json";

addMessages(problems);

declare module "../../ui/text.ts" {
  interface Catalogs {
    problems: typeof problems;
  }
}
