import calendar from "./en/calendar.json";
import { addMessages } from "../../ui/text.ts";

addMessages(calendar);

declare module "../../ui/text.ts" {
  interface Catalogs {
    calendar: typeof calendar;
  }
}
