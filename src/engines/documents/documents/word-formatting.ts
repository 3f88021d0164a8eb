/** Rewrites what Mammoth would overlook in a Word document: formatting from styles, symbol fonts, fields and gaps. */

import { isMonospaceFont } from "#shared/html/characters.ts";
import { codeLineCharactersMax } from "#shared/html/code.ts";
import { inFont } from "../passages/formatting.ts";
import { isOn, settingOf, type WordStyles } from "./word-styles.ts";
import { allIn, childOf, childrenOf, descend, nameOf, rootOf, textIn, type Xml } from "./xml.ts";

const namespace = `xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"`;
/** Mammoth leaves these out with the text in them. */
const wrappers = ["fldSimple", "dir", "bdo"];
/**
 * How far text must be raised or lowered to be a superscript or subscript, in half points. A smaller shift only lines it up with
 * something.
 */
const shiftMin = 4;
const columnsMax = 63;
/** The id of a style that we give to lines of code. */
export const codeStyle = "LyceumCode";

/** New elements of a Word document, from XML with the prefix `w`. */
export function wordElements(xml: string): Xml[] {
  const root = rootOf(`<root>${xml.replaceAll(/<w:\w+/g, `$& ${namespace}`)}</root>`);
  return root === null ? [] : childrenOf(root);
}

/** Changes `node` and everything in it. `around` are the styles of its paragraph. */
export function spellOutFormatting(node: Xml, styles: WordStyles, around: readonly Xml[] = []): void {
  const name = nameOf(node);
  // Formulas have their own runs.
  if (name === "oMath") return;
  if (name === "r") spellOutRun(node, styles.ofRun(node, around));
  const own = name === "p" ? styles.ofParagraph(node) : around;
  if (name === "p" && isCode(node, styles, own)) {
    if (childOf(node, "pPr") === undefined) node.children.unshift(...wordElements("<w:pPr/>"));
    childOf(node, "pPr")?.children.unshift(...wordElements(`<w:pStyle w:val="${codeStyle}"/>`));
  }
  for (const child of childrenOf(node)) spellOutFormatting(child, styles, own);
  node.children = node.children.flatMap((child) => ("attribs" in child ? replacementsOf(child) : [child]));
  const skipped = Math.min(columnsMax, Number(settingOf(descend(node, "trPr", "gridBefore"))) || 0);
  if (skipped > 0) node.children.unshift(...wordElements("<w:tc><w:p/></w:tc>".repeat(skipped)));
}

/** Indentation means something in code, and only a monospace font tells that it is code. */
function isCode(paragraph: Xml, styles: WordStyles, own: readonly Xml[]): boolean {
  const runs = childrenOf(paragraph, "r").filter((run) => textIn(run).trim() !== "");
  const isListed = [paragraph, ...own].some(
    (each) => descend(each, "pPr", "numPr") ?? descend(each, "pPr", "outlineLvl"),
  );
  return (
    runs.length > 0 &&
    !isListed &&
    runs.every((run) => isMonospaceFont(settingOf(styles.ofRun(run, own)("rFonts"), "ascii") ?? "")) &&
    textIn(paragraph).length <= codeLineCharactersMax * (1 + allIn(paragraph, "br").length)
  );
}

function replacementsOf(node: Xml): Xml["children"] {
  if (wrappers.includes(nameOf(node))) return node.children;
  // Above the base text is its pronunciation.
  if (nameOf(node) === "ruby") return allIn(childOf(node, "rubyBase") ?? node, "t");
  return [node];
}

function spellOutRun(run: Xml, property: (name: string) => Xml | undefined): void {
  const font = settingOf(property("rFonts"), "ascii") ?? "";
  for (const text of childrenOf(run, "t"))
    for (const part of text.children) if (part.type === "text") part.data = inFont(font, part.data);
  const shift = Number(settingOf(property("position")));
  // Whole phrases are moved to line up with a formula next to them.
  const isMoved =
    Math.abs(shift) >= shiftMin && /^\S{1,4}$/.test(textIn(run).trim()) && !childOf(run, "object");
  const script =
    settingOf(property("vertAlign")) ?? (isMoved ? (shift > 0 ? "superscript" : "subscript") : "");
  // Mammoth raises the marks of notes itself.
  const isNote = childrenOf(run).some((child) => /noteRef(erence)?$/.test(nameOf(child)));
  const added = wordElements(
    (/^su(per|b)script$/.test(script) && !isNote ? `<w:vertAlign w:val="${script}"/>` : "") +
      (isOn(property("strike")) || isOn(property("dstrike")) ? "<w:strike/>" : ""),
  );
  if (added.length === 0) return;
  if (childOf(run, "rPr") === undefined) run.children.unshift(...wordElements("<w:rPr/>"));
  childOf(run, "rPr")?.children.unshift(...added);
}
