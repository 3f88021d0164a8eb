/** Writes pages as a PowerPoint file in which everything can be edited: placeholders, text, tables, charts and notes. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { present } from "#base/assert.ts";
import { kindOf, type SlideKind } from "../content/slide.ts";
import { accents, type Color, codeColors, type Theme } from "../content/themes.ts";
import { chartTextSize } from "../layout/chart.ts";
import {
  type Block,
  type Box,
  cellPadding,
  lineHeight,
  numberBox,
  numberSize,
  type Page,
  type Paragraph,
  type Span,
  type TableBlock,
  type TextBlock,
} from "../layout/page.ts";
import { correctPackage } from "./correct-package.ts";
import { notesOf } from "./notes.ts";
import type { RenderTask, SlidePages } from "./render.ts";

// Its ES module and its types aren't marked as such, so a plain import gets the wrong default.
type Presentation = import("pptxgenjs").default;
type PptxSlide = import("pptxgenjs").default.Slide;
type TextProps = import("pptxgenjs").default.TextProps;
type TableCell = import("pptxgenjs").default.TableCell;
const Presentation: new () => Presentation = createRequire(import.meta.url)("pptxgenjs");

const inches = (points: number) => points / 72;
const placed = ({ x, y, width, height }: Box) => ({
  x: inches(x),
  y: inches(y),
  w: inches(width),
  h: inches(height),
});

/** Colors refer to the theme, so that people can choose another in PowerPoint. A theme has no room for those of code. */
const themeNames: Partial<Record<Color, string>> = {
  paper: "bg1",
  panel: "bg2",
  ink: "tx1",
  muted: "tx2",
  ...codeColors,
};
const colorOf = (color: Color) => (themeNames[color] ?? color).replace("#", "");

export async function writePptx(
  slides: SlidePages,
  theme: Theme,
  { title, images }: RenderTask,
): Promise<Uint8Array> {
  const file = new Presentation();
  file.layout = "LAYOUT_WIDE";
  file.theme = { headFontFace: "Arial", bodyFontFace: "Arial" };
  Object.assign(file, { title, subject: "", author: "Lyceum", company: "" });
  const layoutFor = layoutsOf(file);
  for (const { slide, pages } of slides)
    for (const page of pages) {
      const target = file.addSlide({ masterName: layoutFor(page, kindOf(slide)) });
      for (const block of page.blocks) addBlock(target, block, images);
      target.addNotes(notesOf(slide));
    }
  return correctPackage((await file.write({ outputType: "uint8array" })) as Uint8Array, theme);
}

const placeholderName = ({ role, box }: TextBlock) => `${role} ${box.x}`;

/** A placeholder gets its position from a slide layout, so each arrangement gets one when it's first needed. */
function layoutsOf(file: Presentation): (page: Page, kind: SlideKind) => string {
  const names = new Map<string, string>();
  return ({ background, decoration, blocks }, kind) => {
    const texts = blocks.filter(
      (block): block is TextBlock => block.kind === "text" && block.role !== "label",
    );
    const key = JSON.stringify([kind, decoration, texts.map(({ box }) => box)]);
    const known = names.get(key);
    if (known !== undefined) return known;
    const title = `${names.size + 1} ${kind}`;
    const placeholders = texts.map((block) => {
      const type: "title" | "body" = block.role === "title" ? "title" : "body";
      const color = colorOf(block.paragraphs[0]?.color ?? "ink");
      const options = {
        ...placed(block.box),
        name: placeholderName(block),
        type,
        color,
        margin: 0,
        valign: block.anchor,
      };
      return { placeholder: { options, text: "" } };
    });
    const slideNumber = {
      ...placed(numberBox),
      fontSize: numberSize,
      color: colorOf("muted"),
      align: "right",
      margin: 0,
    } as const;
    file.defineSlideMaster({
      title,
      background: { color: colorOf(background) },
      objects: [
        ...decoration.map(({ box, color }) => ({
          rect: { ...placed(box), fill: { color: colorOf(color) } },
        })),
        ...placeholders,
      ],
      ...(kind === "cover" ? {} : { slideNumber }),
    });
    names.set(key, title);
    return title;
  };
}

function addBlock(slide: PptxSlide, block: Block, images: RenderTask["images"]): PptxSlide {
  const position = placed(block.box);
  switch (block.kind) {
    case "shape":
      return slide.addShape("rect", { ...position, fill: { color: colorOf(block.color) } });
    case "text":
      return slide.addText(
        block.paragraphs.flatMap(textRuns),
        block.role === "label"
          ? { ...position, margin: 0, valign: block.anchor, isTextBox: true }
          : { placeholder: placeholderName(block) },
      );
    case "table":
      return addTable(slide, block);
    case "chart":
      return addChart(slide, block);
    case "image": {
      const { path, mediaType } = present(images.get(block.imageId), "the deck has the image");
      return slide.addImage({
        ...position,
        altText: block.alt,
        data: `${mediaType};base64,${readFileSync(path, "base64")}`,
      });
    }
  }
}

/** PowerPoint chooses fonts, and the side of punctuation, by the language. */
const languages = [
  ["he-IL", /\p{Script=Hebrew}/u],
  ["ar-SA", /\p{Script=Arabic}/u],
  ["ja-JP", /[\p{Script=Hiragana}\p{Script=Katakana}]/u],
  ["zh-CN", /\p{Script=Han}/u],
] as const;

/** One run for each span. pptxgenjs wants the paragraph's options on each, and `correctPackage` keeps the first. */
function textRuns(paragraph: Paragraph, at: number): TextProps[] {
  const { size, color, align, isRtl, depth, gap } = paragraph;
  const spans: Span[] = [];
  for (const span of paragraph.lines.flat()) {
    const last = spans.at(-1);
    const goesOn = last?.face === span.face && last.color === span.color;
    spans.push(goesOn ? { ...span, text: spans.pop()?.text + span.text } : span);
  }
  // An empty line would lose its size.
  if (spans.length === 0) spans.push({ text: " ", face: "regular", color });
  return spans.map((span, position) => ({
    text: span.text,
    options: {
      fontSize: size,
      bold: span.face === "bold",
      color: colorOf(span.color),
      align,
      rtlMode: isRtl,
      lang: languages.find(([, letters]) => letters.test(span.text))?.[0] ?? "en-US",
      lineSpacing: size * lineHeight,
      // pptxgenjs leaves out 0, and then the master's space applies.
      paraSpaceBefore: (at > 0 && gap) || 0.01,
      breakLine: position === spans.length - 1,
      ...(span.face === "code" ? { fontFace: "Courier New" } : {}),
      ...(depth > 0 ? { bullet: { indent: size }, indentLevel: depth - 1 } : { bullet: false }),
    },
  }));
}

function addTable(slide: PptxSlide, { box, rows, widths }: TableBlock): PptxSlide {
  const [x, y] = [inches(cellPadding.x), inches(cellPadding.y)];
  const cells = rows.map((row) =>
    row.cells.map(
      (cell): TableCell => ({
        text: textRuns(cell, 0),
        options: {
          fontSize: cell.size,
          fill: { color: colorOf(row.fill) },
          valign: "middle",
          margin: [y, x, y, x],
        },
      }),
    ),
  );
  return slide.addTable(cells, {
    ...placed(box),
    colW: widths.map(inches),
    rowH: rows.map((row) => inches(row.height)),
  });
}

function addChart(slide: PptxSlide, { box, chart, alt }: Extract<Block, { kind: "chart" }>): PptxSlide {
  const isPie = chart.type === "pie";
  const data = chart.series.map(({ name, values }) => ({ name, values, labels: chart.categories }));
  return slide.addChart(chart.type, data, {
    ...placed(box),
    altText: alt,
    chartColors: accents.slice(0, isPie ? undefined : data.length),
    barGapWidthPct: 43 * data.length,
    lineSize: 3,
    showLegend: true,
    legendPos: isPie ? "r" : "t",
    legendColor: colorOf("ink"),
    legendFontSize: chartTextSize,
    showPercent: isPie,
    ...(isPie ? { dataLabelPosition: "outEnd" } : {}),
    dataLabelColor: colorOf("ink"),
    dataLabelFontSize: chartTextSize,
    catAxisLabelColor: colorOf("ink"),
    catAxisLabelFontSize: chartTextSize,
    catAxisLabelPos: "low",
    valAxisLabelColor: colorOf("muted"),
    valAxisLabelFontSize: chartTextSize,
    valAxisLineShow: false,
    // PowerPoint would cut off bars of similar height, which exaggerates their differences.
    ...(chart.type === "bar" && data.every(({ values }) => Math.min(...values) >= 0) && { valAxisMinVal: 0 }),
    valGridLine: { color: colorOf("panel"), size: 1 },
  });
}
