/** Gives a page its head start inside the app: as soon as someone is about to follow a link to it. */
import { fetchingWith } from "../../client/client.ts";
import { readerAhead } from "../../client/data.ts";
import { fetchInBatch } from "./batch.ts";
import type { Reader } from "./head-start.ts";
import { loadPage } from "./run.ts";

/** A pointer that only crosses a link, or a Tab key that is held down, loads nothing. */
const restMs = 50;

const reader: Reader = {
  read: (name, input) => fetchingWith(fetchInBatch, () => readerAhead.read(name, input)),
  pages: (name, input) => fetchingWith(fetchInBatch, () => readerAhead.pages(name, input)),
};

/** From now on, loads a page's data and code when the pointer or the focus reaches its link. */
export function loadAheadOfLinks(): void {
  let reached: Element | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  function reach({ target, type }: Event): void {
    const link = target instanceof Element ? target.closest("a[href]") : null;
    if (link === reached && type === "pointermove") return;
    reached = link;
    clearTimeout(timer);
    if (link instanceof HTMLAnchorElement) timer = setTimeout(() => load(link), restMs);
  }
  // Not `pointerover`, which also comes when a new page puts a link under a pointer that lies still.
  for (const type of ["pointermove", "pointerdown", "focusin"]) addEventListener(type, reach, true);
}

function load({ origin, pathname, target }: HTMLAnchorElement): void {
  if (origin !== location.origin || pathname === location.pathname || target !== "") return;
  // The page shows errors when it asks for the same data.
  void Promise.allSettled(loadPage(pathname, reader));
}
