/** The numbers of Word's lists and headings (ECMA-376, part 1, 17.9). Mammoth starts again at 1 after every paragraph. */
import { ListCounter, numberIn } from "#shared/html/list-labels.ts";
import { isOn, settingOf, type WordStyles } from "./word-styles.ts";
import { attributeOf, childrenOf, descend, type Xml } from "./xml.ts";

const levelMax = 8;

/** Returns a function that gives each paragraph, in order, its label: "2.1" or "b)". It's empty for bullets. */
export function wordNumbering(root: Xml | null, styles: WordStyles): (paragraph: Xml) => string {
  const byId = (parent: Xml | null | undefined, name: string, id: string) =>
    new Map((parent ? childrenOf(parent, name) : []).map((each) => [attributeOf(each, id), each]));
  const lists = byId(root, "num", "numId");
  const definitions = byId(root, "abstractNum", "abstractNumId");
  const definitionOf = (list: Xml | undefined) =>
    definitions.get(settingOf(descend(list, "abstractNumId")) ?? "");
  const counters = new Map<Xml, ListCounter>();
  const restarted = new Set<Xml>();

  return (paragraph) => {
    const own = styles.ofParagraph(paragraph);
    const given = (name: string) =>
      settingOf([paragraph, ...own].map((each) => descend(each, "pPr", "numPr", name)).find(Boolean));
    const list = lists.get(given("numId") ?? "");
    const [linked] = styles.from(settingOf(descend(definitionOf(list), "numStyleLink")));
    const definition = definitionOf(
      lists.get(settingOf(descend(linked, "pPr", "numPr", "numId")) ?? "") ?? list,
    );
    if (definition === undefined) return "";
    const overrides = byId(list, "lvlOverride", "ilvl");
    const levels = byId(definition, "lvl", "ilvl");
    const settings = (level: number, name: string) =>
      descend(descend(overrides.get(String(level)), "lvl") ?? levels.get(String(level)), name);
    const startOf = (level: number) =>
      Number(
        settingOf(descend(overrides.get(String(level)), "startOverride") ?? settings(level, "start")) ?? 1,
      );
    const [levelOfStyle] = own.flatMap((style) =>
      [...levels.keys()].filter(
        (at) => settingOf(settings(Number(at), "pStyle")) === attributeOf(style, "styleId"),
      ),
    );
    const level = Math.min(levelMax, Math.max(0, Math.trunc(Number(given("ilvl") ?? levelOfStyle)) || 0));

    // Lists with one definition count on together, unless one of them says where it starts.
    const counter = counters.get(definition) ?? new ListCounter();
    counters.set(definition, counter);
    const restart = descend(overrides.get(String(level)), "startOverride");
    if (restart !== undefined && !restarted.has(restart)) counter.restart(level);
    if (restart !== undefined) restarted.add(restart);
    // `lvlRestart` is the deepest level, from 1, after which a level starts again.
    const countsOn = (deeper: number) => level >= Number(settingOf(settings(deeper, "lvlRestart")));
    // Also start the levels above, so that in a list that starts with 1.1, the next top-level item is 2.
    for (let above = 0; above < level; above++)
      if (counter.current(above) === undefined) counter.next(above, startOf(above), () => true);
    counter.next(level, startOf(level), countsOn);

    const formatOf = (at: number) => settingOf(settings(at, "numFmt")) ?? "decimal";
    if (formatOf(level) === "bullet") return "";
    return (settingOf(settings(level, "lvlText")) ?? "").slice(0, 100).replace(/%([1-9])/g, (_, place) => {
      const at = Number(place) - 1;
      return numberIn(
        isOn(settings(level, "isLgl")) ? "decimal" : formatOf(at),
        counter.current(at) ?? startOf(at),
      );
    });
  };
}
