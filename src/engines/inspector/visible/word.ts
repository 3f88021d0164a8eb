/** Takes the runs that no one sees out of a Word document (ECMA-376, part 1, 17.3.2). */
import { DomUtils } from "htmlparser2";
import type { DocumentParts } from "../documents/parts.ts";
import { archiveWith, writtenParts } from "../documents/word-drawings.ts";
import {
  allIn,
  attributeOf,
  childOf,
  childrenOf,
  nameOf,
  rootOf,
  textIn,
  type Xml,
} from "../documents/xml.ts";
import { blendsIn, fontSizeMin, uncheckedCharactersMin, white } from "./seen.ts";
import { wordColors } from "./word-colors.ts";

/** What a run gets from the elements around it. */
interface Around {
  /** The paragraph's styles, the most specific first. */
  readonly styles: readonly Xml[];
  readonly tableStyles: readonly Xml[];
  /** Null if we can't tell. */
  readonly background: string | null;
  readonly isOffPage: boolean;
}

/** In twentieths of a point: farther than any page is long. */
const offPage = 17_000;
const drawingUnitsPerTwentieth = 635;
const stylesDepthMax = 20;

const at = (node: Xml | null | undefined, ...path: string[]) =>
  path.reduce((parent, name) => parent && childOf(parent, name), node ?? undefined);
const settingOf = (node: Xml | undefined, name = "val") =>
  node === undefined ? undefined : attributeOf(node, name);
const colorOf = (node: Xml | undefined, name: string) => settingOf(node, name)?.match(/^[\da-f]{6}$/i)?.[0];

/** The document without hidden, tiny and off-page text and text in the color of its background, and that text. */
export async function visibleWord(
  archive: Buffer,
  parts: DocumentParts,
): Promise<{ bytes: Buffer; hidden: string[]; isUnchecked: boolean }> {
  const sheet = rootOf(await parts.text("word/styles.xml"));
  const styles = new Map(
    (sheet ? childrenOf(sheet, "style") : []).map((style) => [attributeOf(style, "styleId"), style]),
  );
  const colors = wordColors(rootOf(await parts.text("word/theme/theme1.xml")));
  const hidden: string[] = [];
  let uncheckedCharacters = 0;
  let hasCover = false;

  function stylesFrom(id: string | undefined, depth = 0): Xml[] {
    const style = styles.get(id ?? "");
    return style && depth < stylesDepthMax
      ? [style, ...stylesFrom(settingOf(at(style, "basedOn")), depth + 1)]
      : [];
  }

  function inside(node: Xml, around: Around): Around {
    switch (nameOf(node)) {
      case "p": {
        const own = stylesFrom(settingOf(at(node, "pPr", "pStyle")) ?? "Normal");
        const fill = [node, ...own].map((each) => colors.shading(at(each, "pPr", "shd"))).find(Boolean);
        const offsets = ["ind", "framePr"].flatMap((name) =>
          Object.values(at(node, "pPr", name)?.attribs ?? {}),
        );
        return {
          ...around,
          styles: own,
          background: fill ?? around.background,
          isOffPage: around.isOffPage || offsets.some((each) => Math.abs(Number(each)) > offPage),
        };
      }
      case "tbl": {
        const tableStyles = stylesFrom(settingOf(at(node, "tblPr", "tblStyle")));
        const isShaded = [at(node, "tblPr"), ...tableStyles].some(
          (each) => each && allIn(each, "shd").length > 0,
        );
        return { ...around, tableStyles, background: isShaded ? null : around.background };
      }
      case "tc":
        return { ...around, background: colors.shading(at(node, "tcPr", "shd")) ?? around.background };
      case "anchor":
        return {
          ...around,
          isOffPage: allIn(node, "posOffset").some(
            (each) => Math.abs(Number(textIn(each))) > offPage * drawingUnitsPerTwentieth,
          ),
        };
      case "wsp":
        return at(node, "spPr", "noFill")
          ? around
          : { ...around, background: colorOf(at(node, "spPr", "solidFill", "srgbClr"), "val") ?? null };
      case "pict":
        return { ...around, background: null };
      default:
        return around;
    }
  }

  function visibilityOf(run: Xml, around: Around): "shown" | "hidden" | "unchecked" {
    const sources = [
      run,
      ...stylesFrom(settingOf(at(run, "rPr", "rStyle"))),
      ...around.styles,
      ...around.tableStyles,
      at(sheet, "docDefaults", "rPrDefault"),
    ];
    const property = (name: string) => sources.map((each) => at(each, "rPr", name)).find(Boolean);
    const fill = property("textFill");
    const ink = fill === undefined ? colors.ink(property("color")) : colors.textFill(fill);
    const highlights: Record<string, string | null> = {
      none: colors.shading(property("shd")) ?? around.background,
      white,
      black: "000000",
    };
    const background = highlights[settingOf(property("highlight")) ?? "none"];
    const isHidden =
      around.isOffPage ||
      !["0", "false", "off"].includes(settingOf(property("vanish")) ?? "off") ||
      Number(settingOf(property("sz"))) / 2 < fontSizeMin ||
      Number(settingOf(property("w"))) < 20 ||
      at(fill, "noFill") !== undefined ||
      (typeof ink === "string" && typeof background === "string" && blendsIn(ink, background));
    if (isHidden) return "hidden";
    if (ink === null) return "unchecked";
    // Black on a dark area would at least leave that area to be seen.
    return ink !== undefined && typeof background !== "string" && !blendsIn(ink, "000000")
      ? "unchecked"
      : "shown";
  }

  function visit(node: Xml, around: Around): void {
    const visibility = nameOf(node) === "r" ? visibilityOf(node, around) : "shown";
    if (visibility === "unchecked") uncheckedCharacters += textIn(node).length;
    // A picture or shape that the text doesn't flow around can lie on top of it.
    hasCover ||=
      nameOf(node) === "anchor" && at(node, "wrapNone") !== undefined && settingOf(node, "behindDoc") !== "1";
    if (visibility === "hidden")
      for (const text of childrenOf(node, "t").filter((each) => textIn(each).trim() !== "")) {
        hidden.push(textIn(text));
        text.children = [];
      }
    const within = inside(node, around);
    for (const child of childrenOf(node)) visit(child, within);
  }

  const changed = new Map<string, Buffer>();
  for (const name of await writtenParts(parts)) {
    const root = rootOf(await parts.text(name));
    if (root === null) continue;
    visit(root, {
      styles: [],
      tableStyles: [],
      background: colorOf(at(root, "background"), "color") ?? white,
      isOffPage: false,
    });
    if (hidden.length > 0) changed.set(name, Buffer.from(DomUtils.getOuterHTML(root, { xmlMode: true })));
  }
  return {
    bytes: changed.size === 0 ? archive : await archiveWith(changed, parts),
    hidden,
    isUnchecked: hasCover || uncheckedCharacters >= uncheckedCharactersMin,
  };
}
