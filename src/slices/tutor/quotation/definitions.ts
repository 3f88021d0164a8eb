/** Tells the sentence that defines a term from the many that use it. */

import type { Part } from "#engines/prose/parts.ts";
import { searchTerms } from "#slices/search/api.ts";

const definingVerb = /:| (?:is|are|means|refers? to|states|describes|represents?) /;
const naming = /\b(?:called|known as|termed) ([^,.;]{1,40})/;

/** How surely a part defines a name, from 0 to 1. Authors print a term in bold where they introduce it. */
export function defines(part: Part, name: string, heading: string): number {
  const wanted = searchTerms(name);
  if (part.kind === "code" || !wanted.every((term) => part.terms.includes(term))) return 0;
  const isName = (text = "") => searchTerms(text.toLowerCase()).join(" ") === wanted.join(" ");
  if (part.kind === "row") return isName(part.text.split("|")[1]) ? 0.5 : 0;
  const bold = [...part.markdown.matchAll(/\*\*([^*]{1,60})\*\*/g)].map(([, term = ""]) => term);
  const [subject = ""] = part.text.replace(/\([^()]{0,80}\)/, "").split(definingVerb);
  const isSubject = isName(subject.split(", ").at(-1));
  if (bold.some(isName)) return isSubject ? 1 : 0.85;
  // "**World Health Organization** (WHO)"
  if (isName(/\*\* \(([^()]{1,20})\)/.exec(part.markdown)?.[1])) return 0.85;
  if (isSubject)
    return /^(?::| \w{2,9} (?:an?|the|to|that) )/.test(part.text.slice(subject.length)) ? 0.65 : 0.3;
  if (isName(naming.exec(part.text)?.[1])) return 0.65;
  // "import statement" for "import"
  if (bold.some((term) => isName(term.split(" ").slice(0, -1).join(" ")))) return 0.4;
  return part.terms[0] === wanted[0] && heading.split(/ › |: /).some(isName) ? 0.6 : 0;
}
