/** The texts for the pages of people and imports. */
import people from "../en/people.json";
import { addMessages } from "../../../ui/text.ts";

addMessages(people);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    people: typeof people;
  }
}
