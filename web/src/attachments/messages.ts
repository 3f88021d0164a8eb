import attachments from "../messages/en/attachments.json";
import { addMessages } from "../ui/text.ts";

addMessages(attachments);
