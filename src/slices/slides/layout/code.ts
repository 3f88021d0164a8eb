/** A slide with code, and the points that the code illustrates. The code gets as large as it can. */

import { widthOf } from "#engines/documents/writing/fonts.ts";
import type { Slide } from "../content/slide.ts";
import { type Body, bodyBox, bulletsBody, fitLists, listOf, withCaption } from "./bodies.ts";
import { highlight } from "./highlight.ts";
import { type Block, type Box, heightOf, inset, lineHeight, shape, type TextBlock } from "./page.ts";
import { fitted, paragraph, sizeThatFits, usableWidth } from "./text.ts";

type Code = NonNullable<Slide["code"]>;

const padding = { x: 22, y: 16 };
const gap = 24;
const captionHeight = 44;
/** The share of the width that code can take next to its points. */
const panelShare = { least: 0.5, most: 0.62 };
/** Points and code share a page only at these sizes. */
const shared = { code: { largest: 30, smallest: 14 }, points: { largest: 24, smallest: 18 } };

export function codeBody({ text, language, caption, points }: Code): Body {
  const source = text
    .replaceAll("\t", "    ")
    .replace(/[^\S\n]+$/gm, "")
    .replace(/\n{4,}/g, "\n\n\n");
  const lines = highlight(source, language);
  const set = (size: number, width: number) =>
    lines.map((line) => paragraph(line, width, { size, color: "codeInk" }));
  const widest = Math.max(...source.split("\n").map((line) => widthOf(line, "code")));
  const panelSize = (size: number) => ({
    width: Math.ceil((widest * size) / usableWidth) + 2 * padding.x + 1,
    height: lines.length * size * lineHeight + 2 * padding.y,
  });

  /** The points in `around`, and the code at one size in `panel`. Null if they don't fit. */
  function arrange(size: number, around: Box, panel: Box): Block[] | null {
    const bottom = panel.y + panel.height + (caption === "" ? 0 : captionHeight);
    if (panel.width < panelSize(size).width || bottom > bodyBox.y + bodyBox.height) return null;
    const list = listOf(points, around);
    // Points that are much smaller than the code would look like a footnote.
    const smallest = Math.max(shared.points.smallest, Math.min(22, size));
    const fits = (each: number) => heightOf(list.set(each)) <= around.height;
    const pointSize = sizeThatFits(shared.points.largest, smallest, fits);
    if (pointSize === null) return null;
    const box = inset(panel, padding.x, padding.y);
    const body = { kind: "text", role: "body", anchor: "top" } as const;
    const code: TextBlock = { ...body, box, paragraphs: set(size, box.width) };
    const below = { ...panel, y: panel.y + panel.height + 4, height: captionHeight - 4 };
    return [
      { ...body, box: around, paragraphs: list.set(pointSize) },
      shape(panel, "codePanel"),
      code,
      fitted(caption, below, { size: 16, color: "muted", anchor: "top" }),
    ];
  }

  function beside(size: number): Block[] | null {
    const { width: needed, height } = panelSize(size);
    const [least, most] = [panelShare.least * bodyBox.width, panelShare.most * bodyBox.width];
    const width = Math.round(Math.min(Math.max(needed, least), most));
    const around = { ...bodyBox, width: bodyBox.width - width - gap };
    return arrange(size, around, { ...bodyBox, x: around.x + around.width + gap, width, height });
  }

  function below(size: number): Block[] | null {
    const { height } = panelSize(size);
    const room = bodyBox.height - height - gap - (caption === "" ? 0 : captionHeight);
    const needed = heightOf(listOf(points, bodyBox).set(shared.points.largest));
    const around = { ...bodyBox, height: Math.min(room, needed) };
    return arrange(size, around, { ...bodyBox, y: around.y + around.height + gap, height });
  }

  if (points.length > 0)
    for (let size = shared.code.largest; size >= shared.code.smallest; size--) {
      const blocks = beside(size) ?? below(size);
      if (blocks !== null) return { pages: [blocks], shrunkTo: size < 16 ? size : null };
    }

  const { rest, label } = withCaption(caption);
  const box = inset(rest, padding.x, padding.y);
  // A broken line of code is harder to read than a small one.
  const largest = sizeThatFits(30, 14, (size) => panelSize(size).width <= rest.width) ?? 16;
  const alone = fitLists({ largest, usual: 16, smallest: 14 }, [
    { box, set: (size) => set(size, box.width) },
  ]);
  return {
    shrunkTo: alone.shrunkTo,
    pages: [
      ...(points.length > 0 ? bulletsBody({ points, example: "" }).pages : []),
      ...alone.pages.map((blocks) => [shape(rest, "codePanel"), ...blocks, label]),
    ],
  };
}
