/** Lets the page around a reader draw above its sheets: the pages of a PDF, an image or a text. */
import { createContext, type ReactNode, useContext } from "react";

/** Returns what to draw above a page. Images and texts are page 1. */
export const SheetOverlayContext = createContext<((page: number) => ReactNode) | null>(null);

/** Put it into the positioned element of a page, which has `data-page`. */
export function SheetOverlay({ page }: { readonly page: number }) {
  return useContext(SheetOverlayContext)?.(page);
}

/** An image or text as a sheet. Adds nothing if there is no overlay. */
export function Sheet({ kind, children }: { readonly kind: "text" | "image"; readonly children: ReactNode }) {
  const overlay = useContext(SheetOverlayContext);
  if (overlay === null) return children;
  return (
    <div className="sheet" data-sheet={kind} data-page={1}>
      {children}
      {overlay(1)}
    </div>
  );
}
