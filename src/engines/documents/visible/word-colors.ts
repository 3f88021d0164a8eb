/** The colors of a Word document, which can be numbers or come from its theme (ECMA-376, part 1, 17.3.2.6 and 17.3.5). */

import { channels, hexColor } from "#shared/html/legibility.ts";
import { allIn, attributeOf, childOf, childrenOf, type Xml } from "../documents/xml.ts";

/** Six hexadecimal digits. Undefined if none is set, and null if we can't tell which. */
export type WordColor = string | null | undefined;

const isHex = (text: string | undefined): text is string => /^[\da-f]{6}$/i.test(text ?? "");

/** The theme has its own names for these. */
const themeNames: Readonly<Record<string, string>> = {
  background1: "lt1",
  light1: "lt1",
  background2: "lt2",
  light2: "lt2",
  text1: "dk1",
  dark1: "dk1",
  text2: "dk2",
  dark2: "dk2",
  hyperlink: "hlink",
  followedHyperlink: "folHlink",
};

/** Readers for the elements that have a color. A theme color wins over the number next to it, as in Word. */
export function wordColors(theme: Xml | null) {
  const [scheme] = theme === null ? [] : allIn(theme, "clrScheme");

  function read(node: Xml | undefined, ...attributes: readonly string[]): WordColor {
    const [plain, name, tint, shade] = attributes.map(
      (each) => (node && attributeOf(node, each)) || undefined,
    );
    const entry = name && scheme && childOf(scheme, themeNames[name] ?? name);
    const [value] = entry ? childrenOf(entry) : [];
    const base = value && (attributeOf(value, "lastClr") || attributeOf(value, "val"));
    if (!isHex(base)) return isHex(plain) ? plain : (plain ?? "auto") === "auto" && !name ? undefined : null;
    const share = (amount = "ff") => Number.parseInt(amount, 16) / 255 || 0;
    return hexColor(channels(base).map((each) => (255 - (255 - each) * share(tint)) * share(shade)));
  }

  return {
    /** The color that a `w:color` element gives the text. */
    ink: (color: Xml | undefined) => read(color, "val", "themeColor", "themeTint", "themeShade"),
    /** The background that a `w:shd` element gives. A solid pattern covers the fill. */
    shading: (shading: Xml | undefined) =>
      shading !== undefined && attributeOf(shading, "val") === "solid"
        ? read(shading, "color", "themeColor", "themeTint", "themeShade")
        : read(shading, "fill", "themeFill", "themeFillTint", "themeFillShade"),
    /** The color of a `w14:textFill` element, which replaces `w:color`. Gradients and transparency aren't calculated. */
    textFill(fill: Xml): WordColor {
      const solid = childOf(fill, "solidFill");
      const color = solid && childOf(solid, "srgbClr");
      return color !== undefined && childrenOf(color).length === 0 ? read(color, "val") : null;
    },
  };
}
