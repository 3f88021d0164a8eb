/** What is under the title, for each kind of slide. Boxes are placed for left-to-right text, and mirrored later. */
import type { Slide, SlideKind, SlidePoint } from "../content/slide.ts";
import {
  type Block,
  type Box,
  heightOf,
  inset,
  type Paragraph,
  type Size,
  shape,
  type TextBlock,
} from "./page.ts";
import { fitted, flow, paragraph, sizeThatFits } from "./text.ts";

export const bodyBox: Box = { x: 64, y: 134, width: 832, height: 358 };

export interface Body {
  readonly pages: readonly (readonly Block[])[];
  /** The size of its text, if that is smaller than usual. */
  readonly shrunkTo: number | null;
}

type Part<Kind extends SlideKind> = NonNullable<Slide[Kind]>;

/** Fits one list, or several side by side, at the same size. Lists that are split anyway don't need the smallest. */
export function fitLists(
  sizes: { readonly largest: number; readonly usual: number; readonly smallest: number },
  lists: readonly { readonly box: Box; set(size: number): Paragraph[] }[],
): Body {
  const fits = (size: number) => lists.every(({ box, set }) => heightOf(set(size)) <= box.height);
  const size =
    sizeThatFits(sizes.largest, sizes.smallest, fits) ?? Math.min(sizes.largest, sizes.smallest + 2);
  const pages: TextBlock[][] = [];
  for (const { box, set } of lists)
    for (const [at, paragraphs] of flow(set(size), box.height).entries())
      pages[at] = [...(pages[at] ?? []), { kind: "text", role: "body", anchor: "top", box, paragraphs }];
  return { pages, shrunkTo: size < sizes.usual ? size : null };
}

export function listOf(points: readonly SlidePoint[], box: Box) {
  const set = (size: number) =>
    points.map(({ text, level }) =>
      paragraph(text, box.width, {
        size: size - 2 * level,
        depth: level + 1,
        gap: size * (level === 0 ? 0.75 : 0.25),
      }),
    );
  return { box, set };
}

/** The example is on the last page. */
export function bulletsBody({ points, example }: Part<"bullets">): Body {
  const sizes = { largest: 28, usual: 22, smallest: 18 };
  if (example === "") return fitLists(sizes, [listOf(points, bodyBox)]);
  const text = fitted(example, { ...inset(bodyBox, 28, 0), height: 100 }, { size: 22 });
  const height = heightOf(text.paragraphs) + 32;
  const panel = { ...bodyBox, y: bodyBox.y + bodyBox.height - height, height };
  const callout = [
    shape(panel, "panel"),
    shape({ ...panel, width: 6 }, "accent2"),
    { ...text, box: inset(panel, 28, 16) },
  ];
  const { pages, shrunkTo } = fitLists(sizes, [
    listOf(points, { ...bodyBox, height: bodyBox.height - height - 16 }),
  ]);
  return { shrunkTo, pages: pages.with(-1, [...(pages.at(-1) ?? []), ...callout]) };
}

export function columnsBody({ first, second }: Part<"columns">): Body {
  const width = (bodyBox.width - 24) / 2;
  const headingHeight = first.heading + second.heading === "" ? 0 : 52;
  const columns = [first, second].map(({ heading, points }, at) => {
    const panel = { ...bodyBox, x: bodyBox.x + at * (width + 24), width };
    const inner = inset(panel, 22, 16);
    const box = { ...inner, y: inner.y + headingHeight, height: inner.height - headingHeight };
    const head = fitted(heading, { ...inner, height: 42 }, { size: 26, face: "bold", color: "accent1" });
    return { ...listOf(points, box), frame: [shape(panel, "panel"), head] };
  });
  const body = fitLists({ largest: 24, usual: 20, smallest: 16 }, columns);
  const framed = (lists: readonly Block[]) =>
    columns.flatMap(({ frame, box }) => [...frame, ...lists.filter((list) => list.box === box)]);
  return { ...body, pages: body.pages.map(framed) };
}

export function withCaption(caption: string): { readonly rest: Box; readonly label: TextBlock } {
  const box = { ...bodyBox, y: bodyBox.y + bodyBox.height - 40, height: 40 };
  const label = fitted(caption, box, { size: 16, color: "muted", align: "center" });
  return { rest: caption === "" ? bodyBox : { ...bodyBox, height: bodyBox.height - 46 }, label };
}

export function figureBlocks({ imageId, alt, caption }: Part<"figure">, image: Size): Block[] {
  const { rest, label } = withCaption(caption);
  const scale = Math.min(rest.width / image.width, rest.height / image.height);
  const box = inset(rest, (rest.width - image.width * scale) / 2, (rest.height - image.height * scale) / 2);
  return [{ kind: "image", box, imageId, alt }, label];
}

export function quoteBlocks({ text, by }: Part<"quote">): Block[] {
  const inner = inset(bodyBox, 56, 24);
  const height = inner.height - (by === "" ? 0 : 48);
  return [
    shape(bodyBox, "panel"),
    shape({ ...bodyBox, width: 8 }, "accent1"),
    fitted(text, { ...inner, height }, { size: 32, role: "body" }),
    fitted(by && `— ${by}`, { ...inner, y: inner.y + height, height: 48 }, { size: 18, color: "muted" }),
  ];
}

/** The question, or the same page with its answer. */
export function quizBlocks(
  quiz: Part<"quiz">,
  { isAnswer, isRtl }: Readonly<Record<"isAnswer" | "isRtl", boolean>>,
): Block[] {
  const { rest, label } = withCaption(quiz.explanation);
  const [questionHeight, gap] = [84, 12];
  const rows = Math.ceil(quiz.options.length / 2);
  const width = (rest.width - gap) / 2;
  const height = Math.min(100, (rest.height - questionHeight) / rows - gap);
  const cards = quiz.options.map((text, at) => {
    const x = rest.x + (at % 2) * (width + gap);
    const y = rest.y + questionHeight + gap + Math.floor(at / 2) * (height + gap);
    return {
      text,
      card: { x, y, width, height },
      box: { x: x + 56, y: y + 4, width: width - 68, height: height - 8 },
    };
  });
  // One size for all, so that no option stands out.
  const size = Math.min(
    ...cards.flatMap(({ text, box }) => fitted(text, box, { size: 24 }).paragraphs.map((each) => each.size)),
  );
  const options = cards.flatMap(({ text, card, box }, at) => {
    const isKey = isAnswer && at === quiz.answer;
    const letter = isKey ? "✓" : "ABCDEF".charAt(at);
    return [
      shape(card, isKey ? "accent1" : "panel"),
      fitted(
        letter,
        { ...card, width: 56 },
        { size: 22, face: "bold", align: "center", color: isKey ? "paper" : "accent1" },
      ),
      fitted(text, box, { size, color: isKey ? "paper" : "ink", align: isRtl ? "right" : "left" }),
    ];
  });
  const question = fitted(quiz.question, { ...rest, height: questionHeight }, { size: 26, role: "body" });
  return [question, ...options, ...(isAnswer ? [label] : [])];
}
