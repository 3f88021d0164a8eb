/** A chart as paths and labels, for PDFs and the browser. PowerPoint draws its own from the same numbers. */
import { sum } from "simple-statistics";
import { widthOf } from "#engines/documents/writing/fonts.ts";
import type { SlideChart } from "../content/slide.ts";
import { accents, type Color } from "../content/themes.ts";
import { type Box, type Shape, shape, type TextBlock } from "./page.ts";
import { fitted, sizeThatFits, usableWidth, wordsOf } from "./text.ts";

/** An SVG path. It's filled if `stroke`, the width of its line, is 0. */
export interface Path {
  readonly kind: "path";
  readonly path: string;
  readonly color: Color;
  readonly stroke: number;
}

export type Mark = Path | Shape | TextBlock;

export const chartTextSize = 14;
const colorAt = (at: number) => accents[at] ?? "accent1";
const point = (x: number, y: number) => `${x.toFixed(1)} ${y.toFixed(1)}`;

export function chartMarks(chart: SlideChart, box: Box): Mark[] {
  return chart.type === "pie" ? pie(chart, box) : plot(chart, box);
}

function legendEntry(name: string, at: number, box: Box, size: number): Mark[] {
  return [
    shape({ x: box.x, y: box.y + box.height / 2 - 6, width: 12, height: 12 }, colorAt(at)),
    fitted(name, { ...box, x: box.x + 20, width: box.width - 24 }, { size, align: "left" }),
  ];
}

function pie({ categories, series }: SlideChart, box: Box): Mark[] {
  const values = series[0]?.values ?? [];
  const radius = box.height / 2 - 8;
  const [x, y] = [box.x + box.width * 0.3, box.y + box.height / 2];
  const rim = (share: number) =>
    point(x + radius * Math.sin(2 * Math.PI * share), y - radius * Math.cos(2 * Math.PI * share));
  return values.flatMap((value, at): Mark[] => {
    const [from, share] = [sum(values.slice(0, at)) / sum(values), value / sum(values)];
    // Several short arcs, because one can't make a whole circle.
    const ends = [0, 1, 2, 3].map((third) => rim(from + (share * third) / 3));
    const arcs = ends.filter((end, third) => end !== ends[third - 1]).join(`A${radius} ${radius} 0 0 1 `);
    const entry = {
      x: box.x + box.width * 0.6,
      y: y + (at - values.length / 2) * 48,
      width: box.width * 0.4,
      height: 48,
    };
    return [
      { kind: "path", path: `M${point(x, y)}L${arcs}Z`, color: colorAt(at), stroke: 0 },
      ...legendEntry(`${categories[at]}: ${Math.round(share * 100)}%`, at, entry, 18),
    ];
  });
}

/**
 * Round steps that cover all values (Heckbert, "Nice numbers for graph labels", 1990). They start at zero, except for a
 * line that varies by less than a sixth, as in PowerPoint.
 */
function ticksOf(type: SlideChart["type"], values: readonly number[]): number[] {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  const isNarrow = type === "line" && most < 1e6 && most - least > 1e-5 * most && least > (5 / 6) * most;
  const [low, high] = [isNarrow ? least : Math.min(0, least), Math.max(0, most)];
  if (high - low < 1e-100) return [0, 1];
  const rough = (high - low) / 6;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((each) => each * power >= rough) ?? 10);
  const first = Math.floor(low / step);
  return Array.from({ length: Math.ceil(high / step) - first + 1 }, (_, at) => (first + at) * step);
}

const tickFormat = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });
const narrowTickFormat = new Intl.NumberFormat("en", { useGrouping: false, maximumSignificantDigits: 7 });

function plot({ type, categories, series }: SlideChart, box: Box): Mark[] {
  const area = { x: box.x + 64, y: box.y + 46, width: box.width - 64, height: box.height - 96 };
  const ticks = ticksOf(
    type,
    series.flatMap(({ values }) => values),
  );
  const [low, high] = [Math.min(...ticks), Math.max(...ticks)];
  const yOf = (value: number) => area.y + (area.height * (high - value)) / (high - low);
  const band = area.width / categories.length;
  const grid = ticks.flatMap((tick) => [
    shape({ ...area, y: yOf(tick) - 0.5, height: 1 }, tick === 0 ? "muted" : "panel"),
    fitted(
      (low > 0 ? narrowTickFormat : tickFormat).format(tick),
      { x: box.x, y: yOf(tick) - 10, width: 56, height: 20 },
      { size: chartTextSize, color: "muted", align: "right" },
    ),
  ]);
  const longestWord = Math.max(
    ...categories.flatMap((name) => [...wordsOf(name)]).map((word) => widthOf(word, "regular")),
  );
  const size =
    sizeThatFits(chartTextSize, 10, (each) => longestWord * each <= (band - 4) * usableWidth) ?? 10;
  const labels = categories.map((name, at) =>
    fitted(
      name,
      { x: area.x + at * band + 2, y: area.y + area.height + 8, width: band - 4, height: 42 },
      { size, align: "center", anchor: "top" },
    ),
  );
  const legend = series.flatMap(({ name }, at) => {
    const width = area.width / Math.max(3, series.length);
    return legendEntry(name, at, { x: area.x + at * width, y: box.y, width, height: 36 }, chartTextSize);
  });
  const data = series.flatMap(({ values }, which): Mark[] => {
    const color = colorAt(which);
    const width = (band * 0.7) / series.length;
    if (type === "bar")
      return values.map((value, at) => {
        const x = area.x + (at + 0.15) * band + which * width;
        return shape({ x, y: yOf(Math.max(0, value)), width, height: Math.abs(yOf(value) - yOf(0)) }, color);
      });
    const points = values.map((value, at) => ({ x: area.x + (at + 0.5) * band, y: yOf(value) }));
    return [
      { kind: "path", path: `M${points.map(({ x, y }) => point(x, y)).join("L")}`, color, stroke: 3 },
      ...points.map(({ x, y }) => shape({ x: x - 4, y: y - 4, width: 8, height: 8 }, color)),
    ];
  });
  return [...legend, ...grid, ...data, ...labels];
}
