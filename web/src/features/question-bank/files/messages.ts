import { addMessages } from "../../../ui/text.ts";
import itemFiles from "../en/files.json";
import "../../../shared/imports/messages.ts";
import "../bank/messages.ts";
import "./files.css";

addMessages(itemFiles);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    itemFiles: typeof itemFiles;
  }
}
