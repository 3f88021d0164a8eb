/** Makes codes and terms comparable, so that two spellings don't become two courses. */

import { cleanLine } from "#base/folding.ts";

/** `astro-101 ` and `ASTRO–101` are the same code: ignores case, extra spaces and kinds of hyphens. */
export function foldKey(text: string): string {
  return cleanLine(text)
    .normalize("NFKC")
    .replaceAll(/\p{Default_Ignorable_Code_Point}/gu, "")
    .replaceAll(/\p{Pd}/gu, "-")
    .toUpperCase()
    .toLowerCase();
}
