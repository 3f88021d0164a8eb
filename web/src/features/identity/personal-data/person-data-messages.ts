/** The texts about exporting and erasing a person's data. */
import personData from "../en/person-data.json";
import { addMessages } from "../../../ui/text.ts";

addMessages(personData);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    personData: typeof personData;
  }
}
