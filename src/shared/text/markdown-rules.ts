/**
 * Where our Markdown differs from CommonMark, for every use of marked. People who have never heard of Markdown write
 * `2*3*4`, `>= 5`, `__init__` and `<b>`, and must see what they typed.
 */
import type { MarkedExtension } from "marked";
import { literalMarksPattern, quotedPattern } from "./plain-text.ts";

const literalMarks = new RegExp(literalMarksPattern, "uy");
const quotation = new RegExp(`^ {0,3}>(?:${quotedPattern.source})`, "u");
/** Such as `*`, `#` or `42.` with nothing after it. */
const loneMarker = /^ {0,3}(?:[-+*]|#{1,6}|\d+[.)])[ \t]*(?:\n\n|\n?$)/;

/** A tokenizer returns `undefined` for "this isn't one", and `false` to let marked decide. */
const onlyIf = (isPossible: boolean) => (isPossible ? false : undefined);

export const markdownRules: MarkedExtension = {
  tokenizer: {
    html: () => undefined,
    tag: () => undefined,
    blockquote: (source) => onlyIf(quotation.test(source)),
    list: (source) => onlyIf(!loneMarker.test(source)),
    heading: (source) => onlyIf(!loneMarker.test(source)),
    // Only a double tilde strikes text through. A single one, as in "~5 to 10~", means "about".
    del: (source) => onlyIf(source.startsWith("~~")),
  },
  extensions: [
    {
      name: "literalMarks",
      level: "inline",
      tokenizer(source, before) {
        const previous = before.at(-1)?.raw.at(-1) ?? " ";
        literalMarks.lastIndex = 1;
        const raw = literalMarks.exec(previous + source.slice(0, 256))?.[0];
        return raw === undefined ? undefined : { type: "text", raw, text: raw };
      },
    },
  ],
};
