import { addMessages } from "../../ui/text.ts";
import notifications from "./en/notifications.json";

addMessages(notifications);

declare module "../../ui/text.ts" {
  interface Catalogs {
    notifications: typeof notifications;
  }
}
