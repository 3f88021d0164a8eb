/** The one layout. PowerPoint files, PDFs and the browser all show the pages that it makes of a slide. */
import { present } from "#base/assert.ts";
import { missingIn } from "#engines/documents/writing/fonts.ts";
import type { Slide, SlideChart, SlideRepair } from "../content/slide.ts";
import {
  type Body,
  bodyBox,
  bulletsBody,
  columnsBody,
  figureBlocks,
  quizBlocks,
  quoteBlocks,
} from "./bodies.ts";
import { codeBody } from "./code.ts";
import { type Block, type Page, pageSize, paragraphsIn, type Size, shape, textOf } from "./page.ts";
import { tableBody } from "./table.ts";
import { fitted, isRightToLeft } from "./text.ts";

export interface LaidOut {
  readonly pages: readonly Page[];
  /** What was done to make it fit. */
  readonly repairs: SlideRepair[];
  /** The characters that a PDF can't show. */
  readonly missing: string[];
}

const titleBox = { ...bodyBox, y: 26, height: 76 };
const readableSize = 12;

/** `images` has the size of each image of the deck, by id. */
export function layOut(slide: Slide, images: ReadonlyMap<string, Size>): LaidOut {
  const isRtl = isRightToLeft(slide.title);
  const body = bodyOf(slide, images, isRtl);
  const parts = slide.quiz === undefined ? body.pages.length : 1;
  const pages = body.pages.map((blocks, at): Page => {
    const title = parts > 1 ? `${slide.title} (${at + 1}/${parts})` : slide.title;
    const frame = slide.cover === undefined ? contentFrame(title) : coverFrame(title);
    const place = <Placed extends Block>(block: Placed) => (isRtl ? mirrored(block) : block);
    return {
      background: frame.background,
      decoration: frame.decoration.map(place),
      blocks: [...frame.blocks, ...blocks].filter(hasContent).map(place),
      isAnswer: at >= parts,
    };
  });
  const paragraphs = pages.flatMap((page) => page.blocks.flatMap(paragraphsIn));
  const smallest = Math.min(...paragraphs.map(({ size }) => size));
  const missing = [
    ...paragraphs.flatMap(({ lines }) => lines.flat()).flatMap(({ text, face }) => missingIn(text, face)),
    ...(slide.chart === undefined ? [] : missingIn(dataOf(slide.chart), "regular")),
  ];
  return { pages, missing: [...new Set(missing)], repairs: repairsOf(body, parts, smallest) };
}

function bodyOf(slide: Slide, images: ReadonlyMap<string, Size>, isRtl: boolean): Body {
  const { bullets, columns, code, table, figure, chart, quote, quiz, cover } = slide;
  const fixed = (...pages: Block[][]) => ({ pages, shrunkTo: null });
  if (bullets) return bulletsBody(bullets);
  if (columns) return columnsBody(columns);
  if (code) return codeBody(code);
  if (table) return tableBody(table, isRtl);
  if (figure)
    return fixed(figureBlocks(figure, present(images.get(figure.imageId), "the deck has the image")));
  if (chart)
    return fixed([{ kind: "chart", box: bodyBox, chart, alt: `${chart.alt} ${dataOf(chart)}`.trim() }]);
  if (quote) return fixed(quoteBlocks(quote));
  if (quiz) return fixed(...[false, true].map((isAnswer) => quizBlocks(quiz, { isAnswer, isRtl })));
  const box = { x: 80, y: 344, width: 700, height: 130 };
  return fixed([
    fitted(cover?.subtitle ?? "", box, { size: 24, color: "paper", role: "body", anchor: "top" }),
  ]);
}

function dataOf({ series, categories }: SlideChart): string {
  return series
    .map(
      ({ name, values }) => `${name}: ${values.map((value, at) => `${categories[at]} ${value}`).join(", ")}.`,
    )
    .join(" ");
}

function contentFrame(title: string): Omit<Page, "isAnswer"> {
  return {
    background: "paper",
    decoration: [
      shape({ x: 0, y: 0, width: 12, height: pageSize.height }, "accent1"),
      shape({ x: titleBox.x, y: 110, width: 56, height: 4 }, "accent2"),
    ],
    blocks: [
      fitted(title, titleBox, { size: 34, face: "bold", color: "accent1", role: "title", anchor: "bottom" }),
    ],
  };
}

function coverFrame(title: string): Omit<Page, "isAnswer"> {
  const box = { x: 80, y: 80, width: 700, height: 220 };
  return {
    background: "accent1",
    decoration: [
      shape({ x: box.x, y: 318, width: 88, height: 6 }, "accent2"),
      shape({ x: 870, y: 360, width: 90, height: 180 }, "accent2"),
      shape({ x: 870, y: 270, width: 90, height: 90 }, "panel"),
    ],
    blocks: [fitted(title, box, { size: 52, face: "bold", color: "paper", role: "title", anchor: "bottom" })],
  };
}

function hasContent(block: Block): boolean {
  return block.kind !== "text" || block.paragraphs.some((each) => textOf(each) !== "");
}

function mirrored<Placed extends Block>(block: Placed): Placed {
  return { ...block, box: { ...block.box, x: pageSize.width - block.box.x - block.box.width } };
}

function repairsOf({ shrunkTo }: Body, parts: number, smallest: number): SlideRepair[] {
  const repairs: SlideRepair[] = [];
  if (parts > 1)
    repairs.push({ what: `Split into ${parts} pages`, why: "It didn't fit on one at a readable size." });
  if (smallest < readableSize)
    repairs.push({
      what: `Some text reduced to ${smallest} pt`,
      why: "It can't be split. Shorten it so that people can read it.",
    });
  else if (parts === 1 && shrunkTo !== null)
    repairs.push({ what: `Text reduced to ${shrunkTo} pt`, why: "It didn't fit at the usual size." });
  return repairs;
}
