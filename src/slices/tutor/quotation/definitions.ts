/** Tells the sentence that defines a term from the many that use it, by the same evidence as the study guide. */

import { termKey } from "#engines/guide/usage.ts";
import { definedTermsIn } from "#engines/text-analysis/defined-terms.ts";
import type { Part } from "#engines/text-analysis/parts.ts";
import { searchTerms } from "#slices/search/api.ts";

/** How surely a part defines a name, from 0 to 1. */
export function defines(part: Part, name: string, heading: string): number {
  const wanted = searchTerms(name);
  if (part.kind === "code" || !wanted.every((term) => part.terms.includes(term))) return 0;
  const isName = (text = "") => termKey(text) === termKey(name);
  if (part.kind === "row") return isName(part.text.split("|")[1]) ? 0.5 : 0;
  const sentence = part.kind === "item" ? part.markdown.replace(/^\S+\s+/, "") : part.markdown;
  const defined = definedTermsIn(sentence).find(({ term }) => isName(term));
  if (defined?.isMarked) return defined.meaning === null ? 0.85 : 1;
  if (defined !== undefined) return 0.65;
  return part.terms[0] === wanted[0] && heading.split(/ › |: /).some(isName) ? 0.6 : 0;
}
