import { locale } from "./text.ts";

const lists = new Intl.ListFormat(locale, { type: "unit" });

/** A plain list, such as "Ada, Ben, Cem", with the separators of the reader's language. */
export const listText = (items: readonly string[]): string => lists.format(items);

/** "20 questions · 30 minutes". Leaves out the facts that are empty or false. */
export const inOneLine = (...facts: readonly (string | false)[]) => facts.filter(Boolean).join(" · ");
