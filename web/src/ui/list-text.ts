import { locale } from "./text.ts";

const lists = new Intl.ListFormat(locale, { type: "unit" });

/** A plain list, such as "Ada, Ben, Cem", with the separators of the reader's language. */
export const listText = (items: readonly string[]): string => lists.format(items);
