import { addMessages } from "../../ui/text.ts";
import proposals from "./en/pages.json";

addMessages(proposals);

declare module "../../ui/text.ts" {
  interface Catalogs {
    proposals: typeof proposals;
  }
}
