/** Replaces the text extracted from pages of a PDF with the text that a model wrote for those pages. */
import { blocksOfMarkdown } from "#engines/documents/passages/markdown.ts";
import { passagesOfBlocks } from "#engines/documents/passages/passages.ts";
import type { IndexEntry } from "#engines/text-index/port.ts";
import { isSlide, pagePlace, readPlace } from "#shared/place-address.ts";

/** Returns the passages in page order. Each page keeps its `place` and each slide keeps its title, so links and topics don't change. */
export function withPageTexts(
  passages: readonly IndexEntry[],
  texts: ReadonlyMap<number, string>,
): IndexEntry[] {
  const byPage = Map.groupBy(passages, ({ place }) => readPlace(place)?.number ?? 0);
  const pages = [...new Set([...byPage.keys(), ...texts.keys()])].sort((one, other) => one - other);
  return pages.flatMap((page) => {
    const [read = [], markdown] = [byPage.get(page), texts.get(page)];
    if (!markdown) return read;
    const { place = pagePlace(page), heading = "" } = read[0] ?? {};
    const blocks = Array.from(blocksOfMarkdown(markdown), (block) => ({ ...block, place }));
    return Array.from(passagesOfBlocks(blocks), (passage) => ({
      ...passage,
      heading: (isSlide(place) && heading) || passage.heading || heading,
    }));
  });
}
