/** Follows the drawing commands of a page (ISO 32000-1, 8.4 and 9.4), because pdf.js's text has no colors. */
import { OPS, type PDFPageProxy, Util } from "pdfjs-dist/legacy/build/pdf.mjs";
import { white } from "#shared/html/legibility.ts";
import { withActualText } from "../pages/actual-text.ts";
import type { PlacedText } from "../pages/glyphs.ts";
import { type DrawnGlyph, placedText } from "./pdf-glyphs.ts";
import {
  type Box,
  boxAround,
  contains,
  isBent,
  isRectangle,
  isRule,
  pointAt,
  type Segment,
  type Shape,
  segmentsOf,
} from "./pdf-paths.ts";

/** A color is null for a picture or a pattern. */
interface Paint {
  readonly color: string | null;
  readonly opacity: number;
}

export interface Area extends Paint {
  readonly box: Box;
  /** Whether it hides everything under its box. */
  readonly isSolid: boolean;
}

export interface Glyph extends PlacedText {
  readonly center: readonly [number, number];
  /** Its filling and its outline, as far as they are drawn. */
  readonly paints: readonly Paint[];
  readonly clip: Box;
  /** The number of areas that were drawn before it. */
  readonly depth: number;
  /** The smaller of its font's height and width on the page. */
  readonly extent: number;
  /** Whether it's on a layer that is switched off. */
  readonly isSwitchedOff: boolean;
  /** Whether a mask, a blend mode, a shaped clip or an outline changes it in a way that we don't follow. */
  readonly isAltered: boolean;
}

export interface Drawing {
  readonly glyphs: Glyph[];
  readonly areas: Area[];
  /** Thin lines across or down the page: borders, fraction bars and strikes. */
  readonly rules: Box[];
  /** Straight lines in other directions, such as those of a root sign. */
  readonly slants: Segment[];
  /** What could be part of a figure. */
  readonly shapes: Shape[];
  /** How many numbers describe its lines and shapes. */
  pathLength: number;
}

const identity = [1, 0, 0, 1, 0, 0];
const fills: readonly number[] = [
  OPS.fill,
  OPS.eoFill,
  OPS.fillStroke,
  OPS.eoFillStroke,
  OPS.closeFillStroke,
  OPS.closeEOFillStroke,
];
const withoutStroke: readonly number[] = [OPS.fill, OPS.eoFill, OPS.endPath];
/** In points. A thinner line can't hide a letter. */
const coveringLineMin = 3;
const glyphsMax = 100_000;
const rulesMax = 3_000;
const shapesMax = 10_000;
/** The blend modes under which dark text stays dark. */
const plainBlends: readonly unknown[] = ["source-over", "multiply", "darken"];

function firstState(page: PDFPageProxy) {
  const { transform, width, height } = page.getViewport({ scale: 1 });
  const black: Paint = { color: "000000", opacity: 1 };
  const clip: Box = [0, 0, width, height];
  return {
    matrix: transform,
    clip,
    /** The frame of an annotation. What is typed into a form can overflow it, so text outside is only in doubt. */
    frame: clip,
    fill: black,
    stroke: black,
    isBlended: false,
    isClipShaped: false,
    isMasked: false,
    blend: plainBlends[0],
    groupOpacity: 1,
    lineWidth: 1,
    font: "",
    fontSize: 0,
    mode: 0,
    letterGap: 0,
    wordGap: 0,
    stretch: 1,
    leading: 0,
    rise: 0,
  };
}

/** Every glyph and filled area, in the order in which they are drawn. */
export async function drawingOf(
  page: PDFPageProxy,
  isLayerShown: (layer: object) => boolean,
): Promise<Drawing> {
  const { fnArray, argsArray } = await page.getOperatorList();
  const drawing: Drawing = { glyphs: [], areas: [], rules: [], slants: [], shapes: [], pathLength: 0 };
  let state = firstState(page);
  const [, , pageWidth, pageHeight] = state.clip;
  const saved: (typeof state)[] = [];
  const layers: boolean[] = [];
  let line = { matrix: identity, x: 0 };
  /** The open `ActualText` span: the glyphs from index `from` on represent `text`. */
  let span: { text: string; from: number; depth: number } | null = null;
  let isClipping = false;
  let isAfterSpace = false;
  const change = (some: Partial<typeof state>) => Object.assign(state, some);
  const transform = (matrix: number[] | null) =>
    change({ matrix: Util.transform(state.matrix, matrix ?? identity) });

  function startLine(matrix: number[], x = 0, y = 0): void {
    line = { matrix: Util.transform(matrix, [1, 0, 0, 1, x, y]), x: 0 };
  }

  function boxOf([x0, y0, x1, y1]: Box): Box {
    const corners = [x0, x1].flatMap((x) => [y0, y1].map((y) => pointAt(state.matrix, x, y)));
    const [own, { clip }] = [boxAround(corners), state];
    return [
      Math.max(clip[0], own[0]),
      Math.max(clip[1], own[1]),
      Math.min(clip[2], own[2]),
      Math.min(clip[3], own[3]),
    ];
  }

  function paint(box: Box, { color, opacity }: Paint, fillsBox = false): void {
    const isSolid = fillsBox && color !== null && opacity === 1 && !state.isBlended && !state.isClipShaped;
    if (opacity === 0 || layers.includes(false)) return;
    drawing.areas.push({ box, color, opacity, isSolid });
    addRule(box);
  }

  function addRule(box: Box): void {
    if (isRule(box) && drawing.rules.length < rulesMax && !layers.includes(false)) drawing.rules.push(box);
  }

  function addLine(points: readonly Segment[0][]): void {
    addRule(boxOf(boxAround(points)));
    const [from, to] = points.map(([x, y]) => pointAt(state.matrix, x, y)).sort(([a], [b]) => a - b);
    const isSlanted = from && to && to[0] - from[0] > 0.5 && Math.abs(to[1] - from[1]) > 0.5;
    if (isSlanted && drawing.slants.length < rulesMax) drawing.slants.push([from, to]);
  }

  /** What reaches the edge of the page, or across it, is its background. */
  function addShape(path: Float32Array, box: Box): void {
    const [left, top, right, bottom] = box;
    const isBackground =
      Math.min(left, top, pageWidth - right, pageHeight - bottom) < 2 || right - left > 0.9 * pageWidth;
    const isShown = left <= right && top <= bottom && !layers.includes(false);
    if (isShown && !isBackground && drawing.shapes.length < shapesMax)
      drawing.shapes.push({ box, isBent: isBent(path) });
  }

  function drawPath(operator: number, [path]: (Float32Array | null)[], bounds: Box | null): void {
    if (operator !== OPS.endPath) drawing.pathLength += path?.length ?? 0;
    if (path && bounds) {
      const [a = 1, b = 0, c = 0, d = 1] = state.matrix;
      const fillsBox = isRectangle(path, bounds);
      if (fills.includes(operator)) paint(boxOf(bounds), state.fill, fillsBox);
      const isThick = state.lineWidth * Math.max(Math.hypot(a, b), Math.hypot(c, d)) >= coveringLineMin;
      for (const points of withoutStroke.includes(operator) ? [] : segmentsOf(path))
        if (isThick) paint(boxOf(boxAround(points, state.lineWidth / 2)), state.stroke);
        else if (points.length === 2) addLine(points);
      const hasInk =
        !withoutStroke.includes(operator) || (fills.includes(operator) && state.fill.color !== white);
      if (hasInk) addShape(path, boxOf(bounds));
      if (isClipping) change({ clip: boxOf(bounds), isClipShaped: state.isClipShaped || !fillsBox });
    }
    isClipping = false;
  }

  function write(glyphs: readonly (number | DrawnGlyph)[]): void {
    const { stretch, clip } = state;
    const font = page.commonObjs.has(state.font) ? page.commonObjs.get(state.font) : null;
    const matrix = Util.transform(state.matrix, line.matrix);
    const place = placedText(font, matrix, state);
    const { fill, stroke, mode, groupOpacity } = state;
    const drawn = layers.includes(false) ? [] : ([[fill], [stroke], [fill, stroke]][mode % 4] ?? []);
    const paints = drawn.map(({ color, opacity }) => ({ color, opacity: opacity * groupOpacity }));
    // Word makes bold letters with an outline in their own color.
    const isOutlined = mode % 4 === 1 || (mode % 4 === 2 && stroke.color !== fill.color);
    const isAltered =
      isOutlined || state.isClipShaped || state.isMasked || !plainBlends.includes(state.blend);
    // These modes clip what follows to the shapes of the letters.
    if (mode >= 4) change({ isClipShaped: true });
    for (const glyph of glyphs) {
      if (typeof glyph === "number") {
        line.x -= (glyph / 1_000) * state.fontSize * (font?.vertical ? -1 : stretch);
        continue;
      }
      const { advance, ...placed } = place(glyph, line.x);
      const isBlank = placed.sign === undefined && placed.text.trim() === "";
      if (!isBlank && drawing.glyphs.length < glyphsMax)
        drawing.glyphs.push({
          ...placed,
          order: drawing.glyphs.length,
          isAfterSpace,
          paints,
          isSwitchedOff: layers.includes(false),
          clip,
          depth: drawing.areas.length,
          isAltered: isAltered || !contains(state.frame, placed.center),
        });
      isAfterSpace = isBlank;
      line.x += advance;
    }
  }

  const save = () => saved.push({ ...state });
  const restore = () => {
    state = saved.pop() ?? state;
  };
  const clipNext = () => {
    isClipping = true;
  };
  const picture = () => paint(boxOf([0, 0, 1, 1]), { ...state.fill, color: null });
  const stencil = () => paint(boxOf([0, 0, 1, 1]), state.fill);
  const commands: Record<number, (...values: never[]) => unknown> = {
    [OPS.save]: save,
    [OPS.restore]: restore,
    [OPS.transform]: (...matrix: number[]) => transform(matrix),
    [OPS.paintFormXObjectBegin](matrix: number[] | null, bounds: Box | null) {
      save();
      transform(matrix);
      change({
        clip: bounds ? boxOf(bounds) : state.clip,
        isBlended: state.isBlended || state.fill.opacity < 1,
      });
    },
    [OPS.paintFormXObjectEnd]: restore,
    [OPS.beginGroup]({ bbox, matrix, smask }: { bbox: Box | null; matrix: number[] | null; smask: unknown }) {
      save();
      // What a mask draws isn't on the page.
      layers.push(!smask);
      const { matrix: outer, fill, stroke, blend, isMasked, isClipShaped, groupOpacity } = state;
      transform(matrix);
      change({
        matrix: outer,
        clip: bbox ? boxOf(bbox) : state.clip,
        // The settings apply to the group as a whole, so nothing in it can undo them.
        groupOpacity: groupOpacity * fill.opacity,
        fill: { ...fill, opacity: 1 },
        stroke: { ...stroke, opacity: 1 },
        isBlended: state.isBlended || fill.opacity < 1,
        isClipShaped: isClipShaped || isMasked || !plainBlends.includes(blend),
      });
    },
    [OPS.endGroup]() {
      layers.pop();
      restore();
    },
    [OPS.beginAnnotation](_id: string, bounds: Box, placement: number[], matrix: number[]) {
      state = firstState(page);
      change({ frame: boxOf(bounds) });
      transform(Util.transform(placement, matrix));
    },
    [OPS.setGState](settings: [string, unknown][]) {
      for (const [name, value] of settings) {
        if (name === "ca") change({ fill: { ...state.fill, opacity: Number(value) } });
        if (name === "CA") change({ stroke: { ...state.stroke, opacity: Number(value) } });
        if ((name === "BM" && value !== "source-over") || (name === "SMask" && value))
          change({ isBlended: true });
        if (name === "BM") change({ blend: value });
        if (name === "SMask") change({ isMasked: Boolean(value) });
        if (name === "LW") change({ lineWidth: Number(value) });
        if (name === "Font" && Array.isArray(value)) change({ font: value[0], fontSize: value[1] });
      }
    },
    [OPS.setFillRGBColor]: (color: string) => change({ fill: { ...state.fill, color: color.slice(1) } }),
    [OPS.setStrokeRGBColor]: (color: string) =>
      change({ stroke: { ...state.stroke, color: color.slice(1) } }),
    [OPS.setFillColorN]: () => change({ fill: { ...state.fill, color: null } }),
    [OPS.setLineWidth]: (lineWidth: number) => change({ lineWidth }),
    [OPS.clip]: clipNext,
    [OPS.eoClip]: clipNext,
    [OPS.constructPath]: drawPath,
    [OPS.shadingFill]: () => paint(state.clip, { ...state.fill, color: null }),
    [OPS.paintImageXObject]: picture,
    [OPS.paintInlineImageXObject]: picture,
    [OPS.paintImageMaskXObject]: stencil,
    [OPS.paintSolidColorImageMask]: stencil,
    [OPS.beginMarkedContent]: () => layers.push(true),
    [OPS.beginMarkedContentProps](tag: string, layer: object, text?: string) {
      if (text) span = { text, from: drawing.glyphs.length, depth: layers.length };
      layers.push(tag !== "OC" || isLayerShown(layer));
    },
    [OPS.endMarkedContent]() {
      layers.pop();
      if (span?.depth !== layers.length) return;
      for (const glyph of withActualText(drawing.glyphs.splice(span.from), span.text))
        drawing.glyphs.push(glyph);
      span = null;
    },
    [OPS.setFont]: (font: string, fontSize: number) => change({ font, fontSize }),
    [OPS.setTextRenderingMode]: (mode: number) => change({ mode }),
    [OPS.setCharSpacing]: (letterGap: number) => change({ letterGap }),
    [OPS.setWordSpacing]: (wordGap: number) => change({ wordGap }),
    [OPS.setHScale]: (percent: number) => change({ stretch: percent / 100 }),
    [OPS.setLeading]: (leading: number) => change({ leading }),
    [OPS.setTextRise]: (rise: number) => change({ rise }),
    [OPS.beginText]: () => startLine(identity),
    [OPS.setTextMatrix]: (matrix: number[]) => startLine(matrix),
    [OPS.moveText]: (x: number, y: number) => startLine(line.matrix, x, y),
    [OPS.setLeadingMoveText](x: number, y: number) {
      change({ leading: -y });
      startLine(line.matrix, x, y);
    },
    [OPS.nextLine]: () => startLine(line.matrix, 0, -state.leading),
    [OPS.showText]: write,
  };
  for (const [at, operator] of fnArray.entries()) commands[operator]?.apply(null, argsArray[at] ?? []);
  return drawing;
}
