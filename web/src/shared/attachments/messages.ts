import attachments from "./en/attachments.json";
import { addMessages } from "../../ui/text.ts";

addMessages(attachments);

declare module "../../ui/text.ts" {
  interface Catalogs {
    attachments: typeof attachments;
  }
}
