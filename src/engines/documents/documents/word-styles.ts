/** The styles of a Word document, which paragraphs and runs inherit from (ECMA-376, part 1, 17.7). */
import { lookUp } from "#base/look-up.ts";
import { attributeOf, childrenOf, descend, type Xml } from "./xml.ts";

const depthMax = 20;

export const settingOf = (node: Xml | undefined, name = "val") =>
  node === undefined ? undefined : attributeOf(node, name);

/** A setting such as `w:strike` is on unless its value says otherwise. */
export const isOn = (node: Xml | undefined) => !["0", "false", "off"].includes(settingOf(node) ?? "off");

export type WordStyles = ReturnType<typeof wordStyles>;

/** `sheet` is the root of `styles.xml`. Lists of styles have the most specific first. */
export function wordStyles(sheet: Xml | null) {
  const all = sheet ? childrenOf(sheet, "style") : [];
  const styles = new Map(all.map((style) => [attributeOf(style, "styleId"), style]));
  const usual = all.find(
    (style) =>
      attributeOf(style, "type") === "paragraph" && /^(1|true|on)$/.test(attributeOf(style, "default")),
  );

  function from(id: string | undefined, depth = 0): Xml[] {
    const style = lookUp(styles, id);
    return style && depth < depthMax ? [style, ...from(settingOf(descend(style, "basedOn")), depth + 1)] : [];
  }

  return {
    from,
    ofParagraph: (paragraph: Xml) =>
      from(settingOf(descend(paragraph, "pPr", "pStyle")) ?? settingOf(usual, "styleId") ?? "Normal"),
    /** Returns a function that finds a property of a run. `around` are the styles of its paragraph and table. */
    ofRun(run: Xml | undefined, around: readonly Xml[]) {
      const own = from(settingOf(descend(run, "rPr", "rStyle")));
      const sources = [run, ...own, ...around, descend(sheet, "docDefaults", "rPrDefault")];
      // A run in a formula has two lists of properties.
      const lists = sources.flatMap((each) => (each ? childrenOf(each, "rPr") : []));
      return (name: string) => lists.map((each) => descend(each, name)).find(Boolean);
    },
  };
}
