/** Converts formulas from Word and PowerPoint (OMML) to MathML for browsers and to a line of text for search. */

import { escaped } from "#shared/html/tree.ts";
import { tokensOf, typedLetters } from "./formula-tokens.ts";
import { noteOf } from "./objects.ts";
import { attributeOf, childOf, childrenOf, nameOf, textIn, type Xml } from "./xml.ts";

interface Formula {
  readonly mathml: string;
  readonly text: string;
}

/** Thrown if we can't show the formula as its author meant it. */
class NotUnderstood extends Error {
  override readonly name = "NotUnderstood";
}

/** The HTML of an `m:oMath` or `m:oMathPara`, or a note if we don't understand the formula. */
export function formulaHtml(node: Xml): string {
  if (nameOf(node) === "oMathPara")
    return childrenOf(node, "oMath")
      .map((each) => mathOf(each, ` display="block"`))
      .join("");
  return mathOf(node, "");
}

function mathOf(node: Xml, attributes: string): string {
  try {
    const { mathml, text } = inside(node);
    if (mathml === "") return "";
    return `<math${attributes} alttext="${escaped(text.trim())}">${mathml}</math>`;
  } catch (error) {
    if (error instanceof NotUnderstood) return noteOf("formula");
    throw error;
  }
}

const nothing: Formula = { mathml: "", text: "" };

/** Everything inside an element, in a row. */
function inside(node: Xml | undefined): Formula {
  const parts = node === undefined ? [] : childrenOf(node).map(formulaOf);
  return { mathml: parts.map(({ mathml }) => mathml).join(""), text: parts.map(({ text }) => text).join("") };
}

function formulaOf(node: Xml): Formula {
  const name = nameOf(node);
  // Properties, spelling marks, bookmarks and deleted text.
  if (/(Pr|Start|End|Err)$/.test(name) || name === "del" || name === "moveFrom") return nothing;
  const write = Object.hasOwn(constructs, name) ? constructs[name] : undefined;
  if (write === undefined) throw new NotUnderstood(name);
  return write(node);
}

/** One argument of a construct. MathML tells arguments apart by their position, so each is one element. */
function row(node: Xml, name: string): Formula {
  const { mathml, text } = inside(childOf(node, name));
  return { mathml: `<mrow>${mathml}</mrow>`, text };
}

/** The text in parentheses, unless it is one number, name or letter. */
function grouped(text: string): string {
  return /^([\p{L}\p{M}]+|[\d.,]+|\(.*\)|.?)$/u.test(text.trim()) ? text.trim() : `(${text.trim()})`;
}

/** A property, such as `chr` in `m:accPr`, or `missing`. */
function property(node: Xml, name: string, missing: string): string {
  const properties = childOf(node, `${nameOf(node)}Pr`);
  const found = properties === undefined ? undefined : childOf(properties, name);
  return found === undefined ? missing : attributeOf(found, "val");
}

/** Whether a switch is on. One without a value is. */
function isOn(node: Xml, name: string): boolean {
  return !["off", "0", "false"].includes(property(node, name, "off"));
}

/** A construct whose parts are arguments of one MathML element, with the signs between them as text. */
function scripts(element: string, parts: readonly (readonly [name: string, sign: string])[]) {
  return (node: Xml): Formula => {
    const rows = parts.map(([name]) => row(node, name));
    return {
      mathml: `<${element}>${rows.map(({ mathml }) => mathml).join("")}</${element}>`,
      text: rows.map(({ text }, at) => `${parts[at]?.[1] ?? ""}${grouped(text)}`).join(""),
    };
  };
}

const constructs: Readonly<Record<string, (node: Xml) => Formula>> = {
  r: (node) => {
    const text = childrenOf(node, "t").map(textIn).join("");
    // We only understand the text of a run, not pictures or footnotes.
    if (
      childrenOf(node).some(
        (each) => !["t", "rPr", "br", "lastRenderedPageBreak", "commentReference"].includes(nameOf(each)),
      )
    )
      throw new NotUnderstood("run");
    const properties = childrenOf(node).find(({ name }) => name === `${node.name}Pr`);
    return { mathml: tokensOf(text, properties), text: typedLetters(text) };
  },
  oMath: inside,
  e: inside,
  ins: inside,
  moveTo: inside,
  box: (node) => inside(childOf(node, "e")),
  borderBox: (node) => {
    const isStruck = ["strikeH", "strikeV", "strikeBLTR", "strikeTLBR"].some((name) => isOn(node, name));
    if (isStruck) throw new NotUnderstood("crossed out");
    return inside(childOf(node, "e"));
  },
  // A phantom with `show` turned off only takes up space, so it's left out. Otherwise its content is shown.
  phant: (node) => (property(node, "show", "1") === "0" ? nothing : inside(childOf(node, "e"))),
  f: (node) => {
    const kind = property(node, "type", "bar");
    const [above, below] = [row(node, "num"), row(node, "den")];
    const text = `${grouped(above.text)}${kind === "noBar" ? "¦" : "/"}${grouped(below.text)}`;
    if (kind === "lin" || kind === "skw") return { mathml: `${above.mathml}<mo>/</mo>${below.mathml}`, text };
    const thickness = kind === "noBar" ? ` linethickness="0"` : "";
    return { mathml: `<mfrac${thickness}>${above.mathml}${below.mathml}</mfrac>`, text };
  },
  rad: (node) => {
    const [degree, base] = [inside(childOf(node, "deg")), row(node, "e")];
    const text = `√${grouped(base.text)}`;
    if (isOn(node, "degHide") || degree.mathml === "")
      return { mathml: `<msqrt>${base.mathml}</msqrt>`, text };
    return {
      mathml: `<mroot>${base.mathml}<mrow>${degree.mathml}</mrow></mroot>`,
      text: `${grouped(degree.text)}${text}`,
    };
  },
  sSup: scripts("msup", [
    ["e", ""],
    ["sup", "^"],
  ]),
  sSub: scripts("msub", [
    ["e", ""],
    ["sub", "_"],
  ]),
  sSubSup: scripts("msubsup", [
    ["e", ""],
    ["sub", "_"],
    ["sup", "^"],
  ]),
  sPre: (node) => {
    const [base, sub, sup] = [row(node, "e"), row(node, "sub"), row(node, "sup")];
    return {
      mathml: `<mmultiscripts>${base.mathml}<mprescripts></mprescripts>${sub.mathml}${sup.mathml}</mmultiscripts>`,
      text: `_${grouped(sub.text)}^${grouped(sup.text)}${base.text}`,
    };
  },
  limLow: scripts("munder", [
    ["e", ""],
    ["lim", "_"],
  ]),
  limUpp: scripts("mover", [
    ["e", ""],
    ["lim", "^"],
  ]),
  func: (node) => {
    const [name, of] = [row(node, "fName"), row(node, "e")];
    return { mathml: `${name.mathml}<mo>\u2061</mo>${of.mathml}`, text: `${name.text} ${of.text}` };
  },
  nary: (node) => {
    const sign = property(node, "chr", "∫");
    const isAbove = property(node, "limLoc", "subSup") === "undOvr";
    const limits = (["sub", "sup"] as const).filter((name) => !isOn(node, `${name}Hide`));
    const rows = limits.map((name) => row(node, name));
    const operator = `<mo${isAbove ? ` movablelimits="false"` : ""}>${escaped(sign)}</mo>`;
    const names = isAbove ? { sub: "under", sup: "over" } : { sub: "sub", sup: "sup" };
    const element = `m${limits.map((name) => names[name]).join("")}`;
    const of = row(node, "e");
    const inner = `${operator}${rows.map(({ mathml }) => mathml).join("")}`;
    const signs = { sub: "_", sup: "^" };
    const text = rows.map((each, at) => `${signs[limits[at] ?? "sub"]}${grouped(each.text)}`).join("");
    return {
      mathml: `${limits.length === 0 ? operator : `<${element}>${inner}</${element}>`}${of.mathml}`,
      text: `${sign}${text} ${of.text}`,
    };
  },
  d: (node) => {
    const fence = (sign: string) => (sign === "" ? "" : `<mo stretchy="true">${escaped(sign)}</mo>`);
    const [begin, end] = [property(node, "begChr", "("), property(node, "endChr", ")")];
    const between = property(node, "sepChr", "|");
    const parts = childrenOf(node, "e").map(inside);
    const inner = parts.map(({ mathml }) => `<mrow>${mathml}</mrow>`).join(fence(between));
    return {
      mathml: `<mrow>${fence(begin)}${inner}${fence(end)}</mrow>`,
      text: `${begin}${parts.map(({ text }) => text).join(between)}${end}`,
    };
  },
  m: (node) => table(childrenOf(node, "mr").map((each) => childrenOf(each, "e").map(inside))),
  eqArr: (node) =>
    table(
      childrenOf(node, "e")
        .map(inside)
        // Remove "&", which only marks where the lines are aligned.
        .map(({ mathml, text }) => [
          { mathml: mathml.replaceAll("<mo>&amp;</mo>", ""), text: text.replaceAll("&", "") },
        ]),
    ),
  acc: (node) => {
    const sign = property(node, "chr", "\u0302");
    const { mathml, text } = row(node, "e");
    const accent = escaped(standingAccents.get(sign) ?? sign);
    return { mathml: `<mover accent="true">${mathml}<mo>${accent}</mo></mover>`, text };
  },
  bar: (node) => marked(node, property(node, "pos", "bot") === "top", "¯"),
  groupChr: (node) => marked(node, property(node, "pos", "bot") === "top", property(node, "chr", "⏟")),
};

/** Accents as characters that stand alone. */
const standingAccents = new Map([
  ["\u0300", "`"],
  ["\u0301", "´"],
  ["\u0302", "^"],
  ["\u0303", "~"],
  ["\u0304", "¯"],
  ["\u0305", "¯"],
  ["\u0306", "˘"],
  ["\u0307", "˙"],
  ["\u0308", "¨"],
  ["\u030c", "ˇ"],
  ["\u20d6", "←"],
  ["\u20d7", "→"],
  ["\u20e1", "↔"],
]);

function marked(node: Xml, isAbove: boolean, sign: string): Formula {
  const { mathml, text } = row(node, "e");
  const element = isAbove ? "mover" : "munder";
  return { mathml: `<${element}>${mathml}<mo stretchy="true">${escaped(sign)}</mo></${element}>`, text };
}

function table(rows: readonly (readonly Formula[])[]): Formula {
  const lines = rows.map((cells) => {
    const inner = cells.map(({ mathml }) => `<mtd>${mathml}</mtd>`).join("");
    return `<mtr>${inner}</mtr>`;
  });
  return {
    mathml: `<mtable>${lines.join("")}</mtable>`,
    text: rows.map((cells) => cells.map(({ text }) => text).join(", ")).join("; "),
  };
}
