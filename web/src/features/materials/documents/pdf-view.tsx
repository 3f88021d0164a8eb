/** The PDF reader. Pages import it from `pdf-reader.tsx`, because it includes pdf.js. */
import {
  type KeyboardEvent,
  type ReactNode,
  useCallback,
  useEffect,
  useEffectEvent,
  useRef,
  useState,
} from "react";
import type { PDFDocumentProxy } from "../../../shared/files/pdf-open.ts";
import { Button } from "../../../ui/button.tsx";
import { bytesText, Skeleton } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { goToPage, PdfDesk } from "./pdf-desk.tsx";
import { type OpenPdf, usePdf } from "./pdf-document.ts";
import { useFind } from "./pdf-find.ts";
import { PdfToolbar } from "./pdf-toolbar.tsx";
import "../messages.ts";
import "../../../shared/files/reader.css";

export interface PdfViewProps {
  readonly title: string;
  readonly bytes: number;
  /** Returns a link that hasn't expired. Must be the same function for the same file. */
  readonly getUrl: () => Promise<string>;
  /** Where to start. The reader goes there again for each new object. */
  readonly start?: { readonly page: number };
  readonly onPage: (page: number) => void;
  /** Gets the document once it is open. Must be the same function each time. */
  readonly onOpen?: (pdf: PDFDocumentProxy | null) => void;
  /** More buttons for the toolbar. */
  readonly children?: ReactNode;
}

const firstPage = { page: 1 };
const scaleMin = 0.25;
const scaleMax = 5;
const zoomStep = 1.2;
/** The space to the left and right of a page. */
const deskMarginPx = 32;

export function PdfView({ title, bytes, getUrl, start = firstPage, onPage, onOpen, children }: PdfViewProps) {
  const opened = usePdf(getUrl, bytes);
  const { pdf, size } = opened;
  useEffect(() => onOpen?.(pdf), [onOpen, pdf]);
  const desk = useRef<HTMLDivElement>(null);
  const [page, setPage] = useState(start.page);
  const [zoom, setZoom] = useState<number | null>(null);
  const fit = useFitScale(desk, size?.width ?? null);
  const scale = zoom ?? fit;
  const [isFinding, setFinding] = useState(false);
  const [typed, setTyped] = useState("");
  const found = useFind(pdf, isFinding ? typed : "");
  const [at, setAt] = useState<number | null>(null);
  const pages = pdf?.numPages ?? 0;

  const reading = useRef(start.page);
  const tell = useRef(onPage);
  useEffect(() => {
    tell.current = onPage;
  });
  const turned = useCallback((to: number) => {
    reading.current = to;
    setPage(to);
    tell.current(to);
  }, []);
  const go = useCallback(
    (to: number) => goToPage(desk.current, Math.min(Math.max(to, 1), Math.max(pages, 1))),
    [pages],
  );
  useEffect(() => {
    reading.current = start.page;
    goToPage(desk.current, start.page);
  }, [start]);
  useEffect(() => {
    if (pdf === null) return;
    // After opening the document again, return to the same page.
    const to = Math.min(reading.current, pdf.numPages);
    goToPage(desk.current, to);
    setPage(to);
    const focused = document.activeElement;
    // Only take the focus if no field has it.
    if (focused === document.body || focused?.tagName === "H1")
      desk.current?.focus({ preventScroll: true, focusVisible: false } as FocusOptions);
  }, [pdf]);

  const hits = found.hits;
  const hit = at === null ? null : (hits[at] ?? null);
  // A new search starts at the current page.
  useEffect(() => setAt(null), [found.sought]);
  // Jump to the first result once.
  const goToFirst = useEffectEvent((hitsNow: typeof hits) => {
    if (at !== null || hitsNow.length === 0) return;
    const ahead = hitsNow.findIndex((each) => each.page >= page);
    if (ahead >= 0) setAt(ahead);
    else if (found.searching === null) setAt(0);
  });
  useEffect(() => goToFirst(hits), [hits]);
  useEffect(() => {
    if (hit !== null) go(hit.page);
  }, [hit, go]);
  const step = (direction: 1 | -1) => {
    if (hits.length > 0) setAt((so) => ((so ?? -1) + direction + hits.length) % hits.length);
  };

  const changeSize = (direction: 1 | -1) =>
    setZoom(Math.min(Math.max(scale * zoomStep ** direction, scaleMin), scaleMax));

  function onKeyDown(event: KeyboardEvent) {
    if (event.ctrlKey || event.metaKey || event.altKey || event.target instanceof HTMLInputElement) return;
    const actions: Readonly<Record<string, () => void>> = {
      PageDown: () => go(page + 1),
      PageUp: () => go(page - 1),
      "+": () => changeSize(1),
      "=": () => changeSize(1),
      "-": () => changeSize(-1),
      "/": () => setFinding(true),
    };
    const action = actions[event.key];
    if (action === undefined) return;
    event.preventDefault();
    action();
  }

  return (
    // The keys are shortcuts for the buttons inside.
    <div className="pdf-view" onKeyDown={onKeyDown}>
      {pdf !== null && (
        <PdfToolbar
          page={page}
          pages={pages}
          percent={scale}
          onPage={go}
          onZoom={changeSize}
          onFit={() => setZoom(null)}
          find={{ isOpen: isFinding, onOpen: setFinding, typed, onType: setTyped, found, at, onStep: step }}
        >
          {children}
        </PdfToolbar>
      )}
      {pdf !== null && size !== null && opened.error === null ? (
        <PdfDesk
          pdf={pdf}
          size={size}
          title={title}
          scale={scale}
          found={found}
          hit={hit}
          desk={desk}
          onPage={turned}
          onPageFailed={opened.onPageFailed}
        />
      ) : (
        <div className="pdf-desk" ref={desk}>
          <NotOpen opened={opened} title={title} bytes={bytes} />
        </div>
      )}
    </div>
  );
}

interface NotOpenProps {
  readonly opened: OpenPdf;
  readonly title: string;
  readonly bytes: number;
}

function NotOpen({ opened, title, bytes }: NotOpenProps) {
  const { error, isLocked, loaded, reopen } = opened;
  if (error === null)
    return (
      <div className="pdf-opening">
        <p className="faint number">
          {loaded === 0
            ? text("reader.opening", { title })
            : text("reader.openingBytes", { title, sent: bytesText(loaded), total: bytesText(bytes) })}
        </p>
        <Skeleton lines={6} />
      </div>
    );
  return (
    <div className="pdf-opening">
      <Notice tone="danger" title={text(isLocked ? "reader.locked" : "reader.failed")}>
        <p>{text(isLocked ? "reader.lockedHint" : "reader.failedHint")}</p>
        {!isLocked && (
          <div>
            <Button onPress={reopen}>{text("retry")}</Button>
          </div>
        )}
      </Notice>
    </div>
  );
}

/** The zoom at which a page is as wide as the reader. */
function useFitScale(desk: { readonly current: HTMLElement | null }, pageWidth: number | null): number {
  const [deskWidth, setDeskWidth] = useState(0);
  // Runs again for a new document, because that creates a new element.
  useEffect(() => {
    const element = desk.current;
    if (element === null) return;
    const observer = new ResizeObserver(() => setDeskWidth(element.clientWidth));
    observer.observe(element);
    return () => observer.disconnect();
  }, [desk, pageWidth]);
  if (pageWidth === null || deskWidth === 0) return 1;
  const margin = deskWidth < 640 ? deskMarginPx / 2 : deskMarginPx;
  // Wider lines would be hard to read.
  return Math.min((deskWidth - margin) / pageWidth, 1.75);
}
