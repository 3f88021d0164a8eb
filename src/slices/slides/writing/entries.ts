/** Makes the entries of an outline, for code and for a model. */

import type { IndexedPassage } from "#slices/search/api.ts";
import { passageIdOf } from "#slices/search/api.ts";
import { OutlineEntry } from "../content/outline.ts";
import { altLengthMax, captionLengthMax, type SlideKind, titleLengthMax } from "../content/slide.ts";
import { slideOfBrief } from "./briefs.ts";
import type { Figure } from "./figures.ts";
import { clipped, passagesPerSlideMax } from "./writer.ts";

/** None if it wouldn't make a slide. The passages that it cites must come first. */
export function entryOf(
  title: string,
  passages: readonly IndexedPassage[],
  kind: SlideKind,
  brief: string,
): OutlineEntry[] {
  const { data } = OutlineEntry.safeParse({
    title: clipped(title, titleLengthMax),
    kind,
    brief,
    passageIds: [...new Set(passages)].slice(0, passagesPerSlideMax).map(passageIdOf),
  });
  return data !== undefined && slideOfBrief(data) !== null ? [data] : [];
}

/** A slide that shows a figure of a material, with its caption. */
export function figureEntry(
  title: string,
  { passage, pictureId, description, caption }: Figure,
): OutlineEntry[] {
  const { data } = OutlineEntry.safeParse({
    title: clipped(title, titleLengthMax),
    kind: "figure",
    brief: clipped(caption, captionLengthMax),
    passageIds: [passageIdOf(passage)],
    figure: {
      materialId: passage.sourceId,
      pictureId,
      alt: clipped(description || caption || title, altLengthMax),
    },
  });
  return data === undefined ? [] : [data];
}
