/** Searches a list of people that the page already has. */
import { foldText } from "../../../../src/base/folding.ts";

/** Words match in any order and without accents, so `nguyen, robert` finds `Bobby (Robert Nguyễn)`. */
export function findByName<Person extends { readonly name: string }>(
  people: readonly Person[],
  search: string,
): Person[] {
  const words = foldText(search).split(/[\s,،]+/u);
  return people.filter(({ name }) => words.every((word) => foldText(name).includes(word)));
}
