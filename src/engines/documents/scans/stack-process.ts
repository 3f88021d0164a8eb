/** The process behind `readStack`. */
import { present } from "#base/assert.ts";
import { nextInput, serveReader } from "../far-side.ts";
import { isBlank, type Pattern, patternOf, recognize, refine, scanOf } from "./align.ts";
import { openPages } from "./open-pages.ts";
import { grayOf, imageOf, jpegOf, openImage, type Pixels } from "./pixels.ts";
import { mapFromCodes, readCodes } from "./read-codes.ts";
import { type Finding, pagesPerProcess, type StackChunk, type StackOrder } from "./scans.ts";

type Blank = NonNullable<StackOrder["blank"]>;

const patterns: Pattern[] = [];

/** They are only made once a page needs them. */
async function patternsOf({ pages, pictures }: Blank): Promise<Pattern[]> {
  for (const [at, page] of pages.entries())
    patterns[at] ??= await patternOf(
      await grayOf(openImage(present(pictures[at], "each page has a picture"))),
      page,
    );
  return patterns;
}

async function identify(gray: Pixels, blank: Blank): Promise<Finding> {
  if (await isBlank(gray)) return { kind: "blank" };
  const codes = await readCodes(gray);
  const [first] = codes;
  if (first === undefined) {
    const found = recognize(await scanOf(gray), await patternsOf(blank));
    return found === null ? { kind: "unknown" } : { kind: "recognized", ...found };
  }
  const { exam, copy, page } = first;
  // Two sheets went through the feeder together, or a corner is folded over.
  if (codes.some((code) => code.exam !== exam || code.copy !== copy || code.page !== page))
    return { kind: "unknown" };
  const blankPage = blank.pages[page - 1];
  if (exam !== blank.exam || blankPage === undefined) return { kind: "other_exam" };
  const map = mapFromCodes(codes, blankPage);
  if (codes.length === 3) return { kind: "coded", copy, page, map };
  const pattern = present((await patternsOf(blank))[page - 1], "each page has a pattern");
  return { kind: "coded", copy, page, map: refine(await scanOf(gray), pattern, map) };
}

await serveReader(async function* (bytes): AsyncGenerator<StackChunk> {
  const { mediaType, from, pagesMax, blank } = present(await nextInput<StackOrder>(), "there is an order");
  const pages = await openPages(bytes, mediaType);
  yield { count: pages.count };
  if (pages.count > pagesMax) return;
  for (let index = from; index < Math.min(pages.count, from + pagesPerProcess); index++) {
    const { pixels } = await pages.draw(index);
    const finding: Finding =
      blank === null ? { kind: "unknown" } : await identify(await grayOf(imageOf(pixels)), blank);
    yield { jpeg: await jpegOf(pixels), finding };
  }
});
