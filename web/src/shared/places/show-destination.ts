/**
 * Scrolls any viewer to a place and highlights the quote there. A viewer only has to give its places ids such as
 * `slide=3`. The page isn't changed, so selecting text still works.
 */
import { type RefObject, useEffect } from "react";
import type { Destination } from "./destination.ts";
import { findQuote, wordsOf } from "./find-quote.ts";
import "./cited.css";

/** After one of these, people decide where the page scrolls. */
export const moves = ["wheel", "touchstart", "pointerdown", "keydown"] as const;
const scrollers = ".transcript, .reader-body, .pdf-desk";
/** How far after its place a quote is looked for. */
const charactersMax = 300_000;

let cited: Range | null = null;

/** Text, formulas and pictures arrive one by one, and PDF pages are drawn again, so it keeps watching `reader`. */
export function useShownDestination(reader: RefObject<HTMLElement | null>, destination: Destination): void {
  useEffect(() => {
    const root = reader.current;
    const { place, quote } = destination;
    if (root === null || (place === null && quote === "")) return;
    let isFollowing = true;
    let hasArrived = false;
    let frame = 0;
    const show = () => {
      const anchor = place && document.getElementById(`${place.kind}=${place.number}`);
      const start = anchor ?? root.querySelector<HTMLElement>(scrollers);
      // A range collapses when its text is removed.
      if (start !== null && quote !== "" && (isFollowing || cited?.collapsed !== false))
        highlight(rangeOf(quote, start));
      if (!isFollowing || (anchor === null && cited === null)) return;
      if (anchor !== null) scrollTo(anchor, anchor.getBoundingClientRect().top - 12);
      showCitedIn(root);
      if (!hasArrived)
        start
          ?.closest<HTMLElement>("[tabindex]")
          ?.focus({ preventScroll: true, focusVisible: false } as FocusOptions);
      hasArrived = true;
    };
    const soon = () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(show);
    };
    const letGo = () => {
      isFollowing &&= !hasArrived;
    };
    const leaving = new AbortController();
    const listening = { capture: true, passive: true, signal: leaving.signal };
    const observer = new MutationObserver(soon);
    observer.observe(root, { childList: true, subtree: true });
    root.addEventListener("load", soon, listening);
    for (const move of moves) addEventListener(move, letGo, listening);
    soon();
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
      leaving.abort();
      highlight(null);
    };
  }, [reader, destination]);
}

/** Highlights a quote in a short text that is shown whole. */
export function useHighlightedQuote(passage: RefObject<HTMLElement | null>, quote: string): void {
  useEffect(() => {
    highlight(passage.current && rangeOf(quote, passage.current));
    return () => highlight(null);
  }, [passage, quote]);
}

/** Highlights the key sentence of a passage. A page can have many of them. With `scrolls`, it's also brought into view. */
export function useKeySentence(
  passage: RefObject<HTMLElement | null>,
  quote: string,
  { scrolls = false } = {},
): void {
  useEffect(() => {
    const range = passage.current && rangeOf(quote, passage.current);
    if (!range || typeof Highlight === "undefined") return;
    const all = (CSS.highlights.get("key-sentence") ?? new Highlight()).add(range);
    CSS.highlights.set("key-sentence", all);
    if (scrolls) range.startContainer.parentElement?.scrollIntoView({ block: "nearest" });
    return () => void all.delete(range);
  }, [passage, quote, scrolls]);
}

/** Scrolls to the highlighted quote if it is inside `element` and can't be seen. */
export function showCitedIn(element: Element): void {
  const start = cited?.startContainer.parentElement;
  const view = start?.closest(scrollers)?.getBoundingClientRect();
  if (!cited || cited.collapsed || !start || !view || !element.contains(start)) return;
  const { top, bottom, height } = cited.getBoundingClientRect();
  if (top < view.top || bottom > view.bottom - view.height / 5)
    scrollTo(start, top - Math.max(12, (view.height - height) / 3));
}

/** Moves only the viewer. `scrollIntoView` would also move the page around it. */
function scrollTo(inside: Element, top: number): void {
  const scroller = inside.closest(scrollers);
  scroller?.scrollBy({ top: top - scroller.getBoundingClientRect().top, behavior: "instant" });
}

function highlight(range: Range | null): void {
  cited = range;
  if (typeof Highlight === "undefined") return;
  if (range === null) CSS.highlights.delete("cited");
  else CSS.highlights.set("cited", new Highlight(range));
}

function rangeOf(quote: string, start: Element): Range | null {
  const walker = document.createTreeWalker(start.closest(scrollers) ?? start, NodeFilter.SHOW_TEXT);
  walker.currentNode = start;
  const words: { key: string; from: number; to: number; node: Node }[] = [];
  let characters = 0;
  for (let node = walker.nextNode(); node !== null && characters < charactersMax; node = walker.nextNode()) {
    const text = node.nodeValue?.slice(0, charactersMax) ?? "";
    characters += text.length;
    for (const word of wordsOf(text)) words.push({ ...word, node });
  }
  const [first, last] =
    findQuote(
      words.map(({ key }) => key),
      quote,
    )?.map((at) => words[at]) ?? [];
  // A scanned or undrawn page has no text. Similar words on another page aren't the quote.
  if (!first || !last || (start.id.startsWith("page=") && !start.contains(first.node))) return null;
  const punctuation = /^\p{P}*/u.exec(last.node.nodeValue?.slice(last.to) ?? "")?.[0] ?? "";
  const range = new Range();
  range.setStart(first.node, first.from);
  range.setEnd(last.node, last.to + punctuation.length);
  return range;
}
