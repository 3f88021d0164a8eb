/** An open PDF for a component. Opens it again if a part can't be loaded or drawn. */
import { useCallback, useEffect, useRef, useState } from "react";
import { bytesOf } from "../../../shared/files/file-bytes.ts";
import { isLocked, openPdf, type PDFDocumentProxy } from "../../../shared/files/pdf-open.ts";

export interface OpenPdf {
  readonly pdf: PDFDocumentProxy | null;
  /** The size of the first page. Other pages are assumed to have the same size until they're visible. */
  readonly size: { readonly width: number; readonly height: number } | null;
  readonly error: unknown;
  readonly isLocked: boolean;
  readonly loaded: number;
  readonly reopen: () => void;
  /** Call this if a page fails to load. Opening the document again often helps. */
  readonly onPageFailed: () => void;
}

/** If a page fails again this soon, the page itself is broken. */
const reopenPauseMs = 30_000;

export function usePdf(getUrl: () => Promise<string>, bytes: number): OpenPdf {
  const [opened, setOpened] = useState<Pick<OpenPdf, "pdf" | "size">>({ pdf: null, size: null });
  const [failure, setFailure] = useState<{ error: unknown; isLocked: boolean } | null>(null);
  const [loaded, setLoaded] = useState(0);
  const [attempt, setAttempt] = useState(0);
  const lastAttemptAt = useRef(0);

  // Runs again for each attempt.
  useEffect(() => {
    let isOver = false;
    const fail = (error: unknown) => {
      if (!isOver) setFailure({ error, isLocked: isLocked(error) });
    };
    const task = openPdf({ bytes, fetchBytes: bytesOf(getUrl), onLoaded: setLoaded, onLost: fail });
    async function open() {
      const pdf = await task.promise;
      const { width, height } = (await pdf.getPage(1)).getViewport({ scale: 1 });
      if (!isOver) setOpened({ pdf, size: { width, height } });
    }
    lastAttemptAt.current = performance.now();
    setFailure(null);
    open().catch(fail);
    return () => {
      isOver = true;
      void task.destroy();
    };
  }, [getUrl, bytes, attempt]);

  const reopen = useCallback(() => setAttempt((count) => count + 1), []);
  const onPageFailed = useCallback(() => {
    if (performance.now() - lastAttemptAt.current < reopenPauseMs) return;
    // Several pages can fail together, but the document opens again only once.
    lastAttemptAt.current = performance.now();
    reopen();
  }, [reopen]);
  return {
    ...opened,
    error: failure?.error ?? null,
    isLocked: failure?.isLocked ?? false,
    loaded,
    reopen,
    onPageFailed,
  };
}
