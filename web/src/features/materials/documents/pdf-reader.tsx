/** Loads pdf.js only when people open a PDF. */
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Skeleton } from "../../../ui/elements.tsx";
import "../../../shared/files/reader.css";

export const PdfReader = lazyPart(
  async () => (await import("./pdf-view.tsx")).PdfView,
  <div className="pdf-desk">
    <div className="pdf-opening">
      <Skeleton lines={6} />
    </div>
  </div>,
);
