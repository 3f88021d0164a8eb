/** Builds the content that `fit` fills in, for both generations of QTI. */

import { excerpt, Unconvertible } from "#engines/xml/unconvertible.ts";
import { ItemContent } from "../../item/content.ts";
import { ItemGap, type ItemOption, type ItemRegion } from "../../item/parts.ts";
import { boundsOf, type NumberRule } from "../answers.ts";

export type Field = Partial<ItemGap> & Pick<ItemGap, "kind">;
export type Area = Pick<ItemRegion, "shape" | "points">;

export const contentOf = (fields: Partial<ItemContent>): ItemContent => ({
  ...ItemContent.parse({ type: "essay", text: "" }),
  ...fields,
});
export const optionOf = (id: string, text: string): ItemOption => ({ id, text, credit: 0, feedback: "" });

export function textField(texts: readonly string[]): Field {
  return {
    kind: "text",
    answers: [...new Set(texts)]
      .filter(Boolean)
      .map((text) => ({ text, match: "exact", credit: 0, feedback: "" })),
  };
}

/** Narrow ranges come first, because the first that matches counts. */
export function numberField(rules: readonly NumberRule[]): Field {
  const widthOf = (rule: NumberRule) => boundsOf(rule).reduce((min, max) => max - min);
  const distinct = [...new Map(rules.map((rule) => [boundsOf(rule).join(), rule])).values()];
  return {
    kind: "number",
    numbers: distinct
      .toSorted((one, other) => widthOf(one) - widthOf(other))
      .map((rule) => ({ ...rule, credit: 0, feedback: "" })),
  };
}

/** A text with `[[1]]` and so on for its fields. One field below the text is an ordinary question. */
export function withFields(text: string, fields: readonly Field[]): ItemContent {
  const [only] = fields;
  const below = /(^|\n\n)\[\[1\]\]$/;
  if (only === undefined || fields.length > 1 || !below.test(text))
    return contentOf({
      type: "gap_text",
      text,
      gaps: fields.map((field, at) => ({
        ...ItemGap.parse({ id: String(at + 1), kind: field.kind }),
        ...field,
      })),
    });
  const { kind, ...key } = only;
  const types = { text: "short_text", number: "numeric", dropdown: "single_choice", math: "math" } as const;
  return contentOf({ ...key, type: types[kind], text: text.replace(below, "") });
}

/** QTI has no type for true or false. */
export function asTrueFalse(content: ItemContent): ItemContent {
  const options = content.options.map((option) => ({ ...option, id: option.text.toLowerCase() }));
  return content.type === "single_choice" && options.map(({ id }) => id).join() === "true,false"
    ? { ...content, type: "true_false", options }
    : content;
}

/** An area from the shape and coordinates of an HTML image map, in pixels or percent. */
export function areaOf(
  shape: string,
  coordinates: string,
  { width, height }: { width: number; height: number },
): Area {
  const typed = shape === "default" ? ["0", "0", "100%", "100%"] : coordinates.trim().split(/[\s,]+/);
  if (shape === "circle") typed.push(typed[2] ?? "");
  const shares = typed.map(
    (each, at) => Number.parseFloat(each) / (each.endsWith("%") ? 100 : at % 2 === 0 ? width : height),
  );
  if (shares.length < 4 || !shares.every(Number.isFinite))
    throw new Unconvertible(`The area "${excerpt(coordinates)}" on the image isn't valid.`);
  const [x = 0, y = 0, across = 0, down = 0] = shares;
  const isRound = shape === "circle" || shape === "ellipse";
  const corners = (isRound ? [x - across, y - down, x + across, y + down] : shares).map((share) =>
    Math.min(1, Math.max(0, Number(share.toFixed(4)))),
  );
  return {
    shape: isRound ? "ellipse" : shape === "poly" ? "polygon" : "rectangle",
    points: corners.flatMap((share, at) => (at % 2 === 0 ? { x: share, y: corners[at + 1] ?? 0 } : [])),
  };
}
