/** The part of a paper that is in view. `area` is the element around the paper. */
import type { Shape } from "./annotation.ts";
import { measureSheet, shapeFromPoints } from "./shapes.ts";

const scrollerSelector = ".pdf-desk, .reader-body";
const pinGapPx = 26;
/** After this many notes, the next one goes to the top again. */
const pinsPerColumn = 6;

/** A comment in the margin of the page that is in view, below the `earlier` ones. Null while the paper loads. */
export function shapeInMargin(area: HTMLElement, earlier: number): Shape | null {
  const view = area.querySelector(scrollerSelector)?.getBoundingClientRect();
  if (view === undefined) return null;
  const sheets = [...area.querySelectorAll<HTMLElement>("[data-page]")];
  const line = view.top + view.height / 3;
  const sheet = sheets.findLast((each) => each.getBoundingClientRect().top <= line) ?? sheets[0];
  if (sheet === undefined) return null;
  const { left, top } = sheet.getBoundingClientRect();
  const y = Math.max(top, view.top) + pinGapPx * (1 + (earlier % pinsPerColumn));
  return shapeFromPoints(sheet, "comment", [[left + pinGapPx, y]]);
}

export function scrollToShape(area: HTMLElement, shape: Shape): void {
  const scroller = area.querySelector(scrollerSelector);
  const sheet = area.querySelector<HTMLElement>(`[data-page="${shape.page}"]`);
  if (scroller === null || sheet === null) return;
  const y = measureSheet(sheet)(shape)[0]?.[1] ?? 0;
  const view = scroller.getBoundingClientRect();
  scroller.scrollTop += sheet.getBoundingClientRect().top + y - view.top - view.height / 4;
}
