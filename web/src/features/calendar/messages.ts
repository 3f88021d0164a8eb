import { addMessages } from "../../ui/text.ts";
import calendar from "./en/calendar.json";

addMessages(calendar);

declare module "../../ui/text.ts" {
  interface Catalogs {
    calendar: typeof calendar;
  }
}
