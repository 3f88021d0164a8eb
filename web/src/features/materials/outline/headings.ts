/** The headings of the open material: the bookmarks of a PDF, or whatever any other viewer has drawn. */
import { type RefObject, useEffect, useState } from "react";
import type { PDFDocumentProxy } from "../../../shared/files/pdf-open.ts";

export interface Heading {
  /** Such as `heading=3` or `page=12`. */
  readonly place: string;
  readonly title: string;
  /** Higher numbers are further down in the hierarchy. */
  readonly level: number;
}

const headingsMax = 500;
const bookmarkLevelsMax = 2;

export function useHeadings(viewer: RefObject<HTMLElement | null>, pdf: PDFDocumentProxy | null): Heading[] {
  const [headings, setHeadings] = useState<Heading[]>([]);
  useEffect(() => {
    const root = viewer.current;
    if (root === null || pdf !== null) return;
    const update = () => setHeadings(headingsIn(root));
    // The text arrives after the viewer.
    const observer = new MutationObserver(update);
    observer.observe(root, { childList: true, subtree: true });
    update();
    return () => observer.disconnect();
  }, [viewer, pdf]);
  useEffect(() => {
    // A PDF that can't be read says so itself.
    if (pdf !== null) bookmarksOf(pdf).then(setHeadings, () => {});
  }, [pdf]);
  return headings;
}

function headingsIn(root: HTMLElement): Heading[] {
  return [...root.querySelectorAll(':is(h2, h3, h4):is([id^="heading="], [id^="slide="])')]
    .map(({ id, textContent, tagName }) => ({ place: id, title: textContent, level: Number(tagName[1]) }))
    .filter(({ title }) => title.trim() !== "")
    .slice(0, headingsMax);
}

type Bookmarks = Awaited<ReturnType<PDFDocumentProxy["getOutline"]>>;

/** Bookmarks that lead nowhere are left out. */
async function bookmarksOf(pdf: PDFDocumentProxy): Promise<Heading[]> {
  const headings: Heading[] = [];
  async function add(bookmarks: Bookmarks | null, level: number) {
    for (const { title, dest, items } of bookmarks ?? []) {
      if (headings.length === headingsMax) return;
      const target = typeof dest === "string" ? await pdf.getDestination(dest) : dest;
      const index = await pdf.getPageIndex(target?.[0]).catch(() => null);
      const place = index === null ? null : `page=${index + 1}`;
      const isRepeated = headings.some((other) => other.place === place && other.title === title);
      if (place !== null && !isRepeated) headings.push({ place, title, level });
      if (level < bookmarkLevelsMax) await add(items, level + 1);
    }
  }
  await add(await pdf.getOutline(), 1);
  return headings;
}
