/** A PDF whose pages are slides. Students see each slide as a picture, so its text only has to find it. */
import { asSlide } from "#shared/place-address.ts";
import { wordsOf } from "../../text-analysis/wording.ts";
import { asMarkdown, type Block } from "../passages/blocks.ts";
import { asPicture } from "./formulas.ts";
import { lineJoiner } from "./hyphens.ts";
import { blocksOfPages, type Line, layoutOf, type PrintedPage, usualSize } from "./layout.ts";

/** Wide pages with more words are tables, or two pages of a book. */
const wordsPerSlideMax = 200;
const title = { topShare: 0.25, charactersMax: 160 };
const footer = { fromShare: 0.92, repeatsMin: 3 };
/** A build step can replace a few words, such as a question mark by the result. */
const keptShareMin = 0.9;

/** The blocks of a PDF. In a deck, each slide has its last build step, and its title as its only heading. */
export function blocksOfPdf(pages: readonly PrintedPage[]): Block[] {
  const slides = pages.filter(
    ({ size, lines }) => size && size.width > size.height && wordsIn(lines).length <= wordsPerSlideMax,
  );
  return slides.length > pages.length / 2 ? blocksOfDeck(withoutNavigation(pages)) : blocksOfPages(pages);
}

/** Returns a function that is true for a line that half of the slides have in one column. */
function repeatsIn(pages: readonly PrintedPage[]): (line: Line) => boolean {
  const keyOf = ({ left, text }: Line) => `${Math.round(left)} ${text}`;
  const uses = Map.groupBy(
    pages.flatMap(({ lines }) => [...new Set(lines.map(keyOf))]),
    (key) => key,
  );
  return (line) =>
    hasWord(line.text) &&
    (uses.get(keyOf(line))?.length ?? 0) >= Math.max(footer.repeatsMin, pages.length / 2);
}

/** Without repeated small print, such as Beamer's bar with the talk's sections. */
function withoutNavigation(pages: readonly PrintedPage[]): PrintedPage[] {
  const isRepeated = repeatsIn(pages);
  const bodySize = usualSize(pages.flatMap(({ lines }) => lines).filter((line) => !isRepeated(line)));
  const isContent = (line: Line) => line.size >= bodySize || !isRepeated(line);
  return pages.map((page) => ({ ...page, lines: page.lines.filter(isContent) }));
}

function blocksOfDeck(pages: readonly PrintedPage[]): Block[] {
  const join = lineJoiner([]);
  const isRepeated = repeatsIn(pages);
  const bodySize = usualSize(pages.flatMap(({ lines }) => lines));
  // Among typed slides, the text of a picture is a logo or a screenshot.
  const isTyped =
    pages.filter(({ lines }) => lines.some((line) => !line.isRecognized)).length > pages.length / 2;
  const titled = pages.map((page) => {
    const candidates = page.lines.filter((line) => !isTyped || !line.isRecognized);
    const top = titleLines({ ...page, lines: candidates });
    const header = top.filter(isRepeated);
    // A running header gives way to the slide's own title.
    const below = titleLines({ ...page, lines: candidates.filter((line) => !header.includes(line)) });
    const own = below.some((line) => top.includes(line) || line.size > bodySize) ? below : top;
    const lines = page.lines.filter((line) => !own.includes(line) && !header.includes(line));
    return { ...page, lines, title: join(own.map(({ text }) => text)) };
  });
  // The number in a footer can count build steps too.
  const contents = titled.map((page) =>
    wordsIn(page.lines.filter((line) => !isFooter(line, page) || !/\d/.test(line.text))),
  );
  const slides = titled.filter((page, at) => {
    const [words = [], next] = contents.slice(at, at + 2);
    const kept = new Set(next);
    const isStep = words.filter((word) => kept.has(word)).length >= keptShareMin * words.length;
    return !isStep || page.title !== titled[at + 1]?.title;
  });
  const layout = layoutOf(slides);
  const footers = slides.flatMap((slide) => slide.lines.filter((line) => isFooter(line, slide)));
  const alike = Map.groupBy(footers, ({ text }) => text.replaceAll(/\d+/g, "0"));
  const repeated = new Set([...alike.values()].filter(({ length }) => length >= footer.repeatsMin).flat());
  return slides.flatMap((slide): Block[] => {
    const { number, size } = slide;
    const place = asSlide(layout.placeOf(slide));
    const lines = slide.lines.flatMap((line) => (repeated.has(line) ? [] : withoutAxes(line, slide.lines)));
    const blocks = layout.blocksOf({ ...slide, lines }, { place, hasHeadings: false });
    // A diagram or photo has only its title to be found by.
    if (blocks.length === 0 && size && slide.title !== "")
      blocks.push({
        kind: "text",
        place,
        markdown: asPicture(slide.title, number, [0, 0, size.width, size.height]),
      });
    return [{ kind: "heading", place, level: 0, title: slide.title }, ...blocks];
  });
}

const wordsIn = (lines: readonly Line[]) =>
  lines.flatMap(({ text, cells }) => wordsOf(cells?.flat().join(" ") ?? text));
const isFooter = ({ baseline }: Line, { size }: PrintedPage) =>
  baseline > footer.fromShare * (size?.height ?? 0);
const hasWord = (text: string) => /\p{L}/u.test(text);

/** The largest text at the top, or anywhere on a slide that has nothing at the top, such as the first of a section. */
function titleLines(page: PrintedPage): Line[] {
  const { lines, size } = page;
  const texts = lines.filter(
    (line) => hasWord(line.text) && !line.cells && !line.picture && !isFooter(line, page),
  );
  const top = texts.filter(({ baseline }) => baseline < title.topShare * (size?.height ?? 0));
  const [first] = (top.length > 0 ? top : texts).toSorted(
    (a, b) => b.size - a.size || a.baseline - b.baseline,
  );
  if (first === undefined) return [];
  const own = [first];
  for (const line of texts.slice(texts.indexOf(first) + 1)) {
    const step = line.baseline - (own.at(-1) ?? first).baseline;
    if (line.size !== first.size || step < 0 || step > 1.8 * first.size) break;
    own.push(line);
  }
  const text = own.map((line) => line.text).join(" ");
  return text.length <= title.charactersMax && /^[^•‣·]/.test(text) && !text.endsWith(".") ? own : [];
}

/** Without the numbers and titles along the axes of a chart, whether they were read as labels, as lines or as a table. */
function withoutAxes(line: Line, slide: readonly Line[]): Line | [] {
  if (line.cells) return slide.some(({ cells }) => cells?.flat().some(hasWord)) ? line : [];
  const text = line.withoutAxes;
  if (text === undefined) return line.picture || line.isMonospace || hasWord(line.text) ? line : [];
  const markdown = line.markdown.replace(/(?<=^!\[).*(?=\]\()/s, () => asMarkdown(text));
  return text === "" ? [] : { ...line, text, markdown };
}
