/** The texts about exporting and erasing a person's data. */

import { addMessages } from "../../../ui/text.ts";
import personData from "../en/person-data.json";

addMessages(personData);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    personData: typeof personData;
  }
}
