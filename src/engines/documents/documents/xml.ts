/** The little XML that Office documents need: elements by their names without prefix. Entities are not expanded. */
import { DomUtils, parseDocument } from "htmlparser2";

export type Xml = NonNullable<ReturnType<typeof DomUtils.findOne>>;
type XmlNode = Xml["children"][number];

function isElement(node: XmlNode): node is Xml {
  return "attribs" in node;
}

/** The root of a part. Null if the part is missing or has no element. */
export function rootOf(text: string | null): Xml | null {
  if (text === null) return null;
  const document = parseDocument(text, { xmlMode: true, decodeEntities: true });
  return document.children.find(isElement) ?? null;
}

export function nameOf({ name }: Xml): string {
  return name.slice(name.indexOf(":") + 1);
}

/** Direct children, or only those with this name. */
export function childrenOf(node: Xml, name?: string): Xml[] {
  const elements = node.children.filter(isElement);
  return name === undefined ? elements : elements.filter((child) => nameOf(child) === name);
}

export function childOf(node: Xml, name: string): Xml | undefined {
  return node.children.find((child): child is Xml => isElement(child) && nameOf(child) === name);
}

/** The element at the end of a path of names, if there is one. */
export function descend(node: Xml | null | undefined, ...path: readonly string[]): Xml | undefined {
  return path.reduce((parent, name) => parent && childOf(parent, name), node ?? undefined);
}

/** Every element with this name, at any depth, in order. */
export function allIn(node: Xml, name: string): Xml[] {
  return childrenOf(node).flatMap((child) =>
    nameOf(child) === name ? [child, ...allIn(child, name)] : allIn(child, name),
  );
}

/** The content in order: elements, and the text between them. */
export function contentOf(node: Xml): (Xml | string)[] {
  return node.children.flatMap((child): (Xml | string)[] => {
    if (isElement(child)) return [child];
    return child.type === "text" || child.type === "cdata" ? [DomUtils.textContent(child)] : [];
  });
}

export function textIn(node: Xml): string {
  return DomUtils.textContent(node);
}

/** What we can read in a drawing: text, formulas, pictures, tables, charts and diagrams. */
const legible = ["txbxContent", "txBody", "oMath", "pic", "tbl", "chart", "relIds"];

/**
 * Office writes newer features twice, the second time for older programs. Keeps only one: the newer one if we can read
 * it.
 */
export function withoutAlternatives(node: Xml): void {
  node.children = node.children.flatMap((child) => {
    if (!isElement(child) || nameOf(child) !== "AlternateContent") return [child];
    const choice = childrenOf(child, "Choice").find((each) =>
      legible.some((name) => allIn(each, name).length > 0),
    );
    return (choice ?? childOf(child, "Fallback"))?.children ?? [];
  });
  childrenOf(node).forEach(withoutAlternatives);
}

/** The value of an attribute, by its name without prefix. Empty if missing. */
export function attributeOf(node: Xml, name: string): string {
  for (const [key, value] of Object.entries(node.attribs))
    if (key === name || key.endsWith(`:${name}`)) return value;
  return "";
}

/** The parts that a part of an OOXML document refers to, by the id of the relation. */
export function relationsOf(root: Xml | null, partName: string): ReadonlyMap<string, string> {
  const folder = partName.slice(0, partName.lastIndexOf("/") + 1);
  return new Map(
    (root === null ? [] : childrenOf(root, "Relationship"))
      .filter((each) => each.attribs.TargetMode !== "External")
      .map((each) => [each.attribs.Id ?? "", resolved(folder, each.attribs.Target ?? "")]),
  );
}

/** The name of the part with the relations of another one. */
export function relationsPart(partName: string): string {
  const at = partName.lastIndexOf("/") + 1;
  return `${partName.slice(0, at)}_rels/${partName.slice(at)}.rels`;
}

/** The name of the part that an address in `folder` leads to. */
export function resolved(folder: string, target: string): string {
  return new URL(target, `zip:///${folder}`).pathname.slice(1);
}
