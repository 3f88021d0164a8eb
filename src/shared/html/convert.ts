/** Reduces HTML to the content that a reader sees, whether it's pasted, uploaded, crawled or imported. */

import { withPlainCode } from "./code.ts";
import { resolveCollapsedParts } from "./collapsed.ts";
import { type InFont, withPlainFormatting } from "./formatting.ts";
import { withMarkedFormulas, withTypedFormulas } from "./formulas.ts";
import { withoutHiddenParts } from "./hidden.ts";
import type { Legibility } from "./legibility.ts";
import { withLabeledLists } from "./lists.ts";
import {
  elementsIn,
  type HtmlNode,
  hasClass,
  isBlock,
  isElement,
  named,
  newElement,
  type OnLoss,
  withRuns,
} from "./tree.ts";

interface Setting {
  readonly legibility: Legibility;
  readonly inFont: InFont;
  readonly onLoss: OnLoss;
}

/**
 * What a person sees of `page`, with one way to say each thing, and no meaning left in styles: `strong`, `em`, `s`, `sup`,
 * `sub`, `code`, `pre` with plain text, `li` with `data-label`, and `math` or TeX in a `span` with `data-formula`. It changes `page`.
 */
export function convertHtml(page: readonly HtmlNode[], { legibility, inFont, onLoss }: Setting): HtmlNode[] {
  resolveCollapsedParts(page, onLoss);
  // The source of a formula is often hidden behind its drawing.
  const shown = withoutHiddenParts(withMarkedFormulas(page, onLoss), legibility, onLoss);
  writeCheckboxes(shown);
  const formatted = withPlainFormatting(withLabeledLists(withLanguagesApart(shown, onLoss)), inFont);
  return withTypedFormulas(withPlainCode(formatted, onLoss));
}

/** Turns the boxes of a checklist into ☒ and ☐. A box that a label can toggle is part of a form or a menu, and is skipped. */
function writeCheckboxes(nodes: readonly HtmlNode[]): void {
  for (const input of named(elementsIn(nodes), /^input$/)) {
    const { attribs } = input;
    if (attribs.type === "checkbox" && (!attribs.id || "disabled" in attribs))
      Object.assign(input, newElement("span", ["checked" in attribs ? "☒" : "☐"]));
  }
}

/** Moodle's filters show each reader one language of a text. We keep them all. */
function withLanguagesApart(nodes: readonly HtmlNode[], onLoss: OnLoss): HtmlNode[] {
  const converted = nodes.map((node) => {
    if (isElement(node)) return { ...node, children: withLanguagesApart(node.children, onLoss) };
    const text = node
      .replaceAll(/\{mlang\}\s*(?=\{mlang )/gi, " / ")
      .replaceAll(/\{mlang(?: [\w, -]{1,60})?\}/gi, "");
    if (text !== node) onLoss("languages");
    return text;
  });
  return withRuns(
    converted,
    (element) => element.name === "lang" || hasClass(element, /^multilang$/),
    (versions) => {
      onLoss("languages");
      return versions.flatMap((each, at) => (at === 0 || isBlock(each) ? [each] : [" / ", each]));
    },
  );
}
