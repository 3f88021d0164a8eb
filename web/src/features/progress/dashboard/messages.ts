import { addMessages } from "../../../ui/text.ts";
import dashboard from "../en/dashboard.json";
import "../messages.ts";

addMessages(dashboard);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    dashboard: typeof dashboard;
  }
}
