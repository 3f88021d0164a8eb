/** Puts the texts that a model wrote for pages of a PDF in the place of what was read from them. */
import { blocksOfMarkdown } from "#engines/documents/passages/markdown.ts";
import { passagesOfBlocks } from "#engines/documents/passages/passages.ts";
import type { IndexEntry } from "#engines/text-index/port.ts";
import { isSlide, pagePlace, readPlace } from "#shared/place-address.ts";

/** In the order of the pages. A page keeps its place and a slide its title, so that links and topics stay. */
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
