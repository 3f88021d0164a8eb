import { addMessages } from "../../../ui/text.ts";
import monitor from "../en/monitor.json";

addMessages(monitor);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    monitor: typeof monitor;
  }
}
