import { locale, text } from "../../../ui/text.ts";

const namedMax = 3;

/** "Ada, Ben, Cy, and 4 others", where `count` can be more than the names that are known. */
export function namesText(students: readonly { readonly name: string }[], count: number): string {
  const names = students.slice(0, count > namedMax + 1 ? namedMax : count).map(({ name }) => name);
  if (count > names.length) names.push(text("contact.others", { count: count - names.length }));
  return new Intl.ListFormat(locale).format(names);
}
