/** Keeps the open page of a PDF in the address. */
import { useCallback, useEffect, useRef, useState } from "react";
import { readPlace } from "../../../../src/shared/place-address.ts";

function pageInAddress(): number | null {
  const place = readPlace(location.hash.slice(1));
  return place?.kind === "page" ? Math.max(1, place.number) : null;
}

/** Browsers limit how often the address can change, so wait until people stop turning pages. */
const addressPauseMs = 300;

/** The page in the address, or else where the reader left off. */
export function usePageInAddress(left: number | null): readonly [number, (page: number) => void] {
  const [page, setPage] = useState(() => pageInAddress() ?? left ?? 1);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const isTurned = useRef(false);
  useEffect(() => {
    if (!isTurned.current) return;
    timer.current = setTimeout(() => {
      // Keeps the quote in the address.
      if (pageInAddress() === page) return;
      const address = `${location.pathname}${location.search}#page=${page}`;
      // Use the browser's own method, so that the router doesn't see a new page.
      History.prototype.replaceState.call(history, history.state, "", address);
    }, addressPauseMs);
    return () => clearTimeout(timer.current);
  }, [page]);
  const turnTo = useCallback((to: number) => {
    isTurned.current = true;
    setPage(to);
  }, []);
  return [page, turnTo];
}
