/** The child process in which `readStack` reads a file of scanned pages and identifies each page. */
import { present } from "#base/assert.ts";
import { isTimeShort, nextInput, serveReader } from "../far-side.ts";
import { type Pattern, patternOf, recognize, refine, type Scan, scanOf } from "./align.ts";
import { isBlank } from "./is-blank.ts";
import { openPages, type Pages } from "./open-pages.ts";
import { decodeJpeg, grayOf, jpegOf, openImage, type Pixels, reduced } from "./pixels.ts";
import { mapFromCodes, readCodes } from "./read-codes.ts";
import { type Finding, pagesPerProcess, type StackChunk, type StackOrder } from "./scans.ts";

type Blank = NonNullable<StackOrder["blank"]>;

const patterns: Pattern[] = [];
/** The last page of the exam that was seen, from 1. */
let lastPage = 0;

/** Returns the patterns of the blank exam's pages. They are computed when a scanned page first needs them, and then cached. */
async function patternsOf({ pages, pictures }: Blank): Promise<Pattern[]> {
  for (const [at, page] of pages.entries())
    patterns[at] ??= await patternOf(
      await grayOf(openImage(present(pictures[at], "each page has a picture"))),
      page,
    );
  return patterns;
}

async function identify(gray: Pixels, blank: Blank): Promise<Finding> {
  let looked: Promise<{ scan: Scan; isEmpty: boolean }> | undefined;
  const look = () => {
    looked ??= scanOf(gray).then(async (scan) => ({ scan, isEmpty: await isBlank(gray, scan) }));
    return looked;
  };
  const codes = await readCodes(gray, async () => !(await look()).isEmpty);
  const [first] = codes;
  if (first === undefined) {
    const { scan, isEmpty } = await look();
    if (isEmpty) return { kind: "blank" };
    const found = recognize(scan, await patternsOf(blank), lastPage % blank.pages.length);
    lastPage = found?.pages[0] ?? lastPage;
    return found === null ? { kind: "unknown" } : { kind: "recognized", ...found };
  }
  const { exam, copy, page } = first;
  // Two sheets went through the feeder together, or a corner is folded over.
  if (codes.some((code) => code.exam !== exam || code.copy !== copy || code.page !== page))
    return { kind: "unknown" };
  const blankPage = blank.pages[page - 1];
  if (exam !== blank.exam || blankPage === undefined) return { kind: "other_exam" };
  lastPage = page;
  const map = mapFromCodes(codes, blankPage);
  if (codes.length === 3) return { kind: "coded", copy, page, map };
  const pattern = present((await patternsOf(blank))[page - 1], "each page has a pattern");
  return { kind: "coded", copy, page, map: refine(await scanOf(gray), pattern, map) };
}

async function readPage(pages: Pages, index: number, blank: Blank | null): Promise<StackChunk> {
  // Using the copier's embedded JPEG is several times faster than rendering the page. Identifying the page also gives its orientation.
  const own = blank && (await pages.jpegOn?.(index));
  const decoded = own && (await decodeJpeg(own).catch(() => null));
  const finding = blank && decoded ? await identify(reduced(decoded, true), blank) : null;
  if (own && finding !== null && finding.kind !== "unknown") return { jpeg: own, finding };
  const { pixels } = await pages.draw(index);
  const jpeg = await jpegOf(pixels);
  // A damaged picture is drawn as an empty page, which must not pass for blank.
  return {
    jpeg,
    finding: blank === null || own ? { kind: "unknown" } : await identify(reduced(pixels, true), blank),
  };
}

await serveReader(async function* (bytes): AsyncGenerator<StackChunk> {
  const { mediaType, from, pagesMax, blank } = present(await nextInput<StackOrder>(), "there is an order");
  const pages = await openPages(bytes, mediaType);
  yield { count: pages.count };
  if (pages.count > pagesMax) return;
  for (let index = from; index < Math.min(pages.count, from + pagesPerProcess); index++) {
    yield await readPage(pages, index, blank);
    if (isTimeShort()) return;
  }
});
