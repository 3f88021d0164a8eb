/** Follows the drawing commands of a page (ISO 32000-1, 8.4 and 9.4), because pdf.js's text has no colors. */
import { OPS, type PDFPageProxy, Util } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { Scrap } from "../pages/pdf-text.ts";

/** In points from the top left corner. */
export type Box = readonly [left: number, top: number, right: number, bottom: number];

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

export interface Glyph extends Scrap {
  readonly center: readonly [number, number];
  /** Its filling and its outline, as far as they are drawn. */
  readonly paints: readonly Paint[];
  readonly clip: Box;
  /** The number of areas that were drawn before it. */
  readonly depth: number;
  /** The smaller of its font's height and width on the page. */
  readonly extent: number;
  readonly isAnnotation: boolean;
}

export interface Drawing {
  readonly glyphs: Glyph[];
  readonly areas: Area[];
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
/** Five corners with three numbers each, and the end. */
const rectangleLengthMax = 16;

function pointAt(
  [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0]: readonly number[],
  x: number,
  y: number,
): [number, number] {
  return [a * x + c * y + e, b * x + d * y + f];
}

function firstState(page: PDFPageProxy) {
  const { transform, width, height } = page.getViewport({ scale: 1 });
  const black: Paint = { color: "000000", opacity: 1 };
  const clip: Box = [0, 0, width, height];
  return {
    matrix: transform,
    clip,
    fill: black,
    stroke: black,
    isBlended: false,
    isAnnotation: false,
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
  const drawing: Drawing = { glyphs: [], areas: [], pathLength: 0 };
  let state = firstState(page);
  const saved: (typeof state)[] = [];
  const layers: boolean[] = [];
  let line = { matrix: identity, x: 0 };
  let isClipping = false;
  const change = (some: Partial<typeof state>) => Object.assign(state, some);
  const transform = (matrix: number[] | null) =>
    change({ matrix: Util.transform(state.matrix, matrix ?? identity) });

  function startLine(matrix: number[], x = 0, y = 0): void {
    line = { matrix: Util.transform(matrix, [1, 0, 0, 1, x, y]), x: 0 };
  }

  function boxOf([x0, y0, x1, y1]: Box): Box {
    const corners = [x0, x1].flatMap((x) => [y0, y1].map((y) => pointAt(state.matrix, x, y)));
    const [xs, ys] = [corners.map(([x]) => x), corners.map(([, y]) => y)];
    const [left, top, right, bottom] = state.clip;
    return [
      Math.max(left, Math.min(...xs)),
      Math.max(top, Math.min(...ys)),
      Math.min(right, Math.max(...xs)),
      Math.min(bottom, Math.max(...ys)),
    ];
  }

  function paint(box: Box, color: string | null, isRectangle = false): void {
    const { opacity } = state.fill;
    const isSolid = isRectangle && color !== null && opacity === 1 && !state.isBlended;
    if (opacity > 0 && !layers.includes(false)) drawing.areas.push({ box, color, opacity, isSolid });
  }

  function drawPath(operator: number, [path]: (Float32Array | null)[], bounds: Box | null): void {
    const length = path?.length ?? 0;
    if (operator !== OPS.endPath) drawing.pathLength += length;
    if (bounds && fills.includes(operator)) {
      // pdf.js writes each corner as a command and two coordinates.
      const isRectangle =
        length >= 12 &&
        length <= rectangleLengthMax &&
        path?.every((value, at) => at % 3 === 0 || bounds.includes(value));
      paint(boxOf(bounds), state.fill.color, isRectangle);
    }
    // Inside a clip of another shape, a rectangle no longer fills its box.
    if (bounds && isClipping)
      change({ clip: boxOf(bounds), isBlended: state.isBlended || length > rectangleLengthMax });
    isClipping = false;
  }

  function write(glyphs: readonly (number | { unicode: string; width: number; isSpace: boolean })[]): void {
    const { fontSize, stretch, rise, clip, isAnnotation } = state;
    const font = page.commonObjs.has(state.font) ? page.commonObjs.get(state.font) : null;
    const matrix = Util.transform(state.matrix, line.matrix);
    const [a = 1, b = 0, c = 0, d = 1] = matrix;
    const paints = layers.includes(false)
      ? []
      : ([[state.fill], [state.stroke], [state.fill, state.stroke]][state.mode % 4] ?? []);
    for (const glyph of glyphs) {
      if (typeof glyph === "number") {
        line.x -= (glyph / 1_000) * fontSize * stretch;
        continue;
      }
      const width = glyph.width * (font?.fontMatrix?.[0] ?? 0.001) * fontSize * stretch;
      // Fonts of type 3 have their own units.
      const height = Math.abs(font?.isType3Font ? Math.max(fontSize, 2 * width) : fontSize);
      const [left, baseline] = pointAt(matrix, line.x, rise);
      const [right] = pointAt(matrix, line.x + width, rise);
      const size = height * Math.hypot(c, d);
      const extent = Math.min(size, height * Math.abs(stretch) * Math.hypot(a, b));
      const center = pointAt(matrix, line.x + width / 2, rise + height / 3);
      if (glyph.unicode.trim() !== "")
        drawing.glyphs.push({
          text: glyph.unicode,
          look: "plain",
          left,
          right,
          baseline,
          size,
          extent,
          center,
          paints,
          clip,
          depth: drawing.areas.length,
          isAnnotation,
        });
      line.x += width + (state.letterGap + (glyph.isSpace ? state.wordGap : 0)) * stretch;
    }
  }

  const save = () => saved.push({ ...state });
  const restore = () => {
    state = saved.pop() ?? state;
  };
  const clipNext = () => {
    isClipping = true;
  };
  const picture = () => paint(boxOf([0, 0, 1, 1]), null);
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
    [OPS.beginAnnotation](_id: string, _bounds: Box, placement: number[], matrix: number[]) {
      state = { ...firstState(page), isAnnotation: true };
      transform(Util.transform(placement, matrix));
    },
    [OPS.setGState](settings: [string, unknown][]) {
      for (const [name, value] of settings) {
        if (name === "ca") change({ fill: { ...state.fill, opacity: Number(value) } });
        if (name === "CA") change({ stroke: { ...state.stroke, opacity: Number(value) } });
        if ((name === "BM" && value !== "source-over") || (name === "SMask" && value))
          change({ isBlended: true });
        if (name === "Font" && Array.isArray(value)) change({ font: value[0], fontSize: value[1] });
      }
    },
    [OPS.setFillRGBColor]: (color: string) => change({ fill: { ...state.fill, color: color.slice(1) } }),
    [OPS.setStrokeRGBColor]: (color: string) =>
      change({ stroke: { ...state.stroke, color: color.slice(1) } }),
    [OPS.setFillColorN]: () => change({ fill: { ...state.fill, color: null } }),
    [OPS.clip]: clipNext,
    [OPS.eoClip]: clipNext,
    [OPS.constructPath]: drawPath,
    [OPS.shadingFill]: () => paint(state.clip, null),
    [OPS.paintImageXObject]: picture,
    [OPS.paintInlineImageXObject]: picture,
    [OPS.beginMarkedContent]: () => layers.push(true),
    [OPS.beginMarkedContentProps]: (tag: string, layer: object) =>
      layers.push(tag !== "OC" || isLayerShown(layer)),
    [OPS.endMarkedContent]: () => layers.pop(),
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
