/** What OpenDocument styles say: how text looks, what is hidden, what is a heading, how lists are numbered. */
import { allIn, attributeOf, childOf, childrenOf, nameOf, type Xml } from "./xml.ts";

export type OpenStyles = ReturnType<typeof stylesOf>;

const depthMax = 10;
const pointsPer: Readonly<Record<string, number>> = {
  pt: 1,
  pc: 12,
  in: 72,
  cm: 72 / 2.54,
  mm: 7.2 / 2.54,
  px: 0.75,
};

/** A length such as "2.5cm" in points. NaN for a percentage, or if it's missing. */
export function pointsOf(length: string): number {
  return Number.parseFloat(length) * (pointsPer[length.slice(-2)] ?? Number.NaN);
}

/** Both parts have automatic styles, often with the same names, so `content.xml` comes last and wins. */
export function stylesOf(content: Xml, shared: Xml | null) {
  const definitions = [...(shared ? childrenOf(shared) : []), ...childrenOf(content)].filter(
    ({ name }) => !name.endsWith("body"),
  );
  const all = (name: string) => definitions.flatMap((each) => allIn(each, name));
  const named = (name: string) => new Map(all(name).map((each) => [attributeOf(each, "name"), each]));
  const [styles, lists, masters, layouts] = [
    named("style"),
    named("list-style"),
    named("master-page"),
    named("page-layout"),
  ];
  const layers = named("layer");
  const [outline] = all("outline-style");

  /** A style and those that it's based on. */
  function chain(name: string, depth = 0): Xml[] {
    const style = styles.get(name);
    return style && depth < depthMax
      ? [style, ...chain(attributeOf(style, "parent-style-name"), depth + 1)]
      : [];
  }

  /** A property in a group such as `text`, from the first of these styles that has it. Empty if none has. */
  function property(names: readonly string[], group: string, name: string): string {
    const groups = names
      .flatMap((each) => chain(each))
      .flatMap((style) => childOf(style, `${group}-properties`) ?? []);
    return groups.map((each) => attributeOf(each, name)).find(Boolean) ?? "";
  }

  return {
    property,
    /** Whether an element or its layer is switched off. */
    isSwitchedOff(node: Xml): boolean {
      const isMarked = (each: Xml) => attributeOf(each, "is-hidden") === "true";
      return (
        [node, layers.get(attributeOf(node, "layer")) ?? node].some((each) =>
          ["none", "false"].includes(attributeOf(each, "display")),
        ) ||
        isMarked(node) ||
        (nameOf(node) === "p" && allIn(node, "hidden-paragraph").some(isMarked))
      );
    },
    /** The heading level of paragraphs with this style. Null for plain text. */
    headingLevel(name: string): number | null {
      const own = chain(name);
      const level = own.map((style) => Number(attributeOf(style, "default-outline-level"))).find(Boolean);
      if (level !== undefined) return Math.min(Math.max(level, 1), 6);
      return [name, ...own.map((style) => attributeOf(style, "parent-style-name"))].includes("Title")
        ? 1
        : null;
    },
    /** The list style that a paragraph style brings with it. */
    listOf: (name: string) =>
      chain(name)
        .map((style) => attributeOf(style, "list-style-name"))
        .find(Boolean) ?? "",
    /** How a level of a list looks, from 1. Null is the list of numbered headings. */
    listLevel(listStyle: string | null, level: number): Xml | undefined {
      const list = listStyle === null ? outline : lists.get(listStyle);
      return list && childrenOf(list).find((each) => attributeOf(each, "level") === String(level));
    },
    /** A property of the pages with this master, or with the first one. */
    pageProperty(master: string, name: string): string {
      const page = masters.get(master) ?? [...masters.values()][0];
      const layout = page && layouts.get(attributeOf(page, "page-layout-name"));
      const properties = layout && childOf(layout, "page-layout-properties");
      return properties ? attributeOf(properties, name) : "";
    },
    master: (name: string) => masters.get(name),
  };
}
