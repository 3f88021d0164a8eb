import { addMessages } from "../../ui/text.ts";
import pages from "./en/pages.json";

addMessages(pages);

declare module "../../ui/text.ts" {
  interface Catalogs {
    peerReviews: typeof pages;
  }
}
