import { addMessages } from "../../../ui/text.ts";
import folder from "../en/folder.json";

addMessages(folder);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    folder: typeof folder;
  }
}
