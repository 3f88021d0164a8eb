/** The texts for the pages of people and imports. */

import { addMessages } from "../../../ui/text.ts";
import people from "../en/people.json";

addMessages(people);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    people: typeof people;
  }
}
