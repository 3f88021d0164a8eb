/** Shows one submitted text or file, with sheets that annotations can be drawn on. */
import { memo } from "react";
import { kindOf } from "../../../shared/files/file-kind.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Sheet } from "../../../shared/sheet.tsx";
import { FileInPage } from "../../materials/documents/file-in-page.tsx";
import { PdfReader } from "../../materials/documents/pdf-reader.tsx";
import type { Paper } from "./annotation.ts";

interface PaperViewProps {
  readonly paper: Paper;
  readonly title: string;
  readonly getUrl: () => Promise<string>;
}

/** Memoized, so that typing a comment doesn't render 300 pages again. */
export const PaperView = memo(function PaperView({ paper, title, getUrl }: PaperViewProps) {
  if ("text" in paper)
    return (
      <section className="reader-body" tabIndex={0} aria-label={title}>
        <Sheet kind="text">
          <Markdown source={paper.text} />
        </Sheet>
      </section>
    );
  const { file } = paper;
  const kind = kindOf(file);
  if (kind === "pdf")
    return <PdfReader title={title} bytes={file.bytes} getUrl={getUrl} onPage={ignorePage} />;
  return <FileInPage file={file} kind={kind} title={title} getUrl={getUrl} />;
});

/** The address doesn't follow the page that people read. */
function ignorePage(): void {}

/** What kind of paper it is for annotations. Null if it can only be downloaded. */
export function paperKind(paper: Paper): "pdf" | "image" | "text" | null {
  const kind = "text" in paper ? "text" : kindOf(paper.file);
  if (kind === "markdown") return "text";
  return kind === "pdf" || kind === "image" || kind === "text" ? kind : null;
}
