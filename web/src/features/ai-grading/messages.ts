import { addMessages } from "../../ui/text.ts";
import aiGrading from "./en/pages.json";

addMessages(aiGrading);

declare module "../../ui/text.ts" {
  interface Catalogs {
    aiGrading: typeof aiGrading;
  }
}
