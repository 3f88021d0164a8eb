/** Formulas, charts and files embedded in OpenDocument. Each is a small document of its own. */
import { escaped } from "#shared/html/tree.ts";
import { mathElements } from "./html.ts";
import { noteOf } from "./objects.ts";
import type { DocumentParts } from "./parts.ts";
import {
  allIn,
  attributeOf,
  childOf,
  childrenOf,
  contentOf,
  nameOf,
  rootOf,
  textIn,
  type Xml,
} from "./xml.ts";

/** The content of the object that a `draw:object` refers to. Null if only its picture can be shown. */
export async function openObject(reference: Xml, parts: DocumentParts): Promise<string | null> {
  const folder = attributeOf(reference, "href").replace(/^\.\//, "");
  const root = childOf(reference, "math") ?? rootOf(await parts.text(`${folder}/content.xml`));
  if (root !== null && nameOf(root) === "math") return formulaOf(root);
  const chart = root === null ? undefined : allIn(root, "chart").find((each) => childOf(each, "plot-area"));
  return chart === undefined ? null : noteOf("chart", allIn(chart, "title").map(textIn));
}

/** Elements that only change how their content looks, or repeat it in another language. */
const rows = new Set(["semantics", "mstyle", "mpadded"]);

/** These formulas are already MathML. Search uses the source as its author typed it. */
function formulaOf(math: Xml): string {
  const isKnown = (node: Xml): boolean =>
    nameOf(node) === "annotation" ||
    ((rows.has(nameOf(node)) || mathElements.includes(nameOf(node))) && childrenOf(node).every(isKnown));
  if (!isKnown(math)) return noteOf("formula");
  const source = allIn(math, "annotation")[0];
  const text = (source === undefined ? textIn(math) : textIn(source)).replaceAll(/\s+/g, " ").trim();
  const display = attributeOf(math, "display") === "block" ? ` display="block"` : "";
  return `<math${display} alttext="${escaped(text)}">${childrenOf(math).map(written).join("")}</math>`;
}

function written(node: Xml): string {
  if (nameOf(node) === "annotation") return "";
  const name = rows.has(nameOf(node)) ? "mrow" : nameOf(node);
  const attributes = Object.entries(node.attribs).map(([key, value]) => ` ${key}="${escaped(value)}"`);
  const inner = contentOf(node).map((each) =>
    typeof each === "string" ? escaped(each.trim()) : written(each),
  );
  return `<${name}${attributes.join("")}>${inner.join("")}</${name}>`;
}
