/** Tells the tutor where the reader is in the open material. The address doesn't follow their scrolling. */
import { useEffect } from "react";
import { readPlace } from "../../../../src/shared/place-address.ts";

let pdfPage: number | undefined;

/** Tells `openPage` about a page of a PDF for as long as it's shown. */
export function useOpenPage(page: number | undefined): void {
  useEffect(() => {
    pdfPage = page;
    return () => {
      pdfPage = undefined;
    };
  }, [page]);
}

/** The number of the page, slide, section or line in view, or the second that a recording has reached. */
export function openPage(): number | undefined {
  return pdfPage ?? (placeInView() || secondPlayed() || undefined);
}

/** The last place that begins above the first third of the viewer. Headings within a slide don't count. */
function placeInView(): number | undefined {
  const viewer = document.querySelector(".reader .reader-body");
  if (viewer === null) return undefined;
  const { top, height } = viewer.getBoundingClientRect();
  const anchors = ["slide", "heading", "line"]
    .map((kind) => [...viewer.querySelectorAll(`[id^="${kind}="]`)])
    .find(({ length }) => length > 0);
  const anchor =
    anchors?.findLast((each) => each.getBoundingClientRect().top <= top + height / 3) ?? anchors?.[0];
  return anchor && readPlace(anchor.id)?.number;
}

function secondPlayed(): number {
  return Math.ceil(document.querySelector<HTMLMediaElement>(".reader :is(video, audio)")?.currentTime ?? 0);
}
