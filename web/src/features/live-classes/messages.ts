import { addMessages } from "../../ui/text.ts";
import liveClasses from "./en/pages.json";
import "./live-classes.css";

addMessages(liveClasses);

declare module "../../ui/text.ts" {
  interface Catalogs {
    liveClasses: typeof liveClasses;
  }
}
