import { addMessages } from "../../ui/text.ts";
import attachments from "./en/attachments.json";

addMessages(attachments);

declare module "../../ui/text.ts" {
  interface Catalogs {
    attachments: typeof attachments;
  }
}
