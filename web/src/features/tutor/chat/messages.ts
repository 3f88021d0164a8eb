import { addMessages } from "../../../ui/text.ts";
import chat from "../en/chat.json";

addMessages(chat);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    tutorChat: typeof chat;
  }
}
