import { addMessages } from "../../ui/text.ts";
import activities from "./en/work.json";
import "./activities.css";

addMessages(activities);

declare module "../../ui/text.ts" {
  interface Catalogs {
    activities: typeof activities;
  }
}
