import { addMessages } from "../../../ui/text.ts";
import notes from "../en/notes.json";

addMessages(notes);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    notes: typeof notes;
  }
}
