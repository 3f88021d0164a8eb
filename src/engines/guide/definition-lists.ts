/** Recognizes the entries of definition lists in Markdown. After its lines are joined, an entry has the form "term : meaning". */
import { definedTermsIn } from "../text-analysis/defined-terms.ts";
import type { Statement } from "../text-analysis/statements.ts";

export interface GuideStatement extends Statement {
  readonly isInDefinitionList?: boolean;
}

const entry = /^([^:]{2,60}) : /;

/** An entry becomes "term: meaning", as other glossaries have it. Other sentences stay as they are. */
export function withEntryRead(statement: Statement): GuideStatement {
  const { markdown, text, opensParagraph, isItem } = statement;
  if (!opensParagraph || isItem || !entry.test(markdown)) return statement;
  const read = markdown.replace(entry, "$1: ");
  // French puts a space before every colon, so " : " can also follow an ordinary label. Check that the text really defines a term.
  if (!definedTermsIn(read).some(({ form }) => form === "entry")) return statement;
  return {
    ...statement,
    markdown: read,
    text: text.replace(entry, "$1: "),
    isInDefinitionList: true,
  };
}
