/** Shows one submitted text or file, with sheets that annotations can be drawn on. */
import { useQuery } from "@tanstack/react-query";
import { memo } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { bytesOf } from "../../../shared/files/file-bytes.ts";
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
  if (kind === "pdf" && file.withoutProperties)
    return <CleanedPdf sha256={file.sha256} title={title} getUrl={getUrl} />;
  if (kind === "pdf")
    return <PdfReader title={title} bytes={file.bytes} getUrl={getUrl} onPage={ignorePage} />;
  return <FileInPage file={file} kind={kind} title={title} getUrl={getUrl} />;
});

/** While names are hidden, the server sends a copy whose size the submission doesn't list. */
function CleanedPdf({ sha256, title, getUrl }: Omit<PaperViewProps, "paper"> & { readonly sha256: string }) {
  const size = useQuery({
    queryKey: ["cleaned-size", sha256],
    queryFn: async ({ signal }) => (await bytesOf(getUrl)(null, signal)).byteLength,
    staleTime: Number.POSITIVE_INFINITY,
  });
  return (
    <Loaded of={size}>
      {(bytes) => <PdfReader title={title} bytes={bytes} getUrl={getUrl} onPage={ignorePage} />}
    </Loaded>
  );
}

/** The address doesn't follow the page that people read. */
function ignorePage(): void {}

/** What kind of paper it is for annotations. Null if it can only be downloaded. */
export function paperKind(paper: Paper): "pdf" | "image" | "text" | null {
  const kind = "text" in paper ? "text" : kindOf(paper.file);
  if (kind === "markdown") return "text";
  return kind === "pdf" || kind === "image" || kind === "text" ? kind : null;
}
