/** Shows an office document in the page. Its text is ready soon after the upload. */
import type { ReactNode } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Material } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { kindOfMaterial } from "../../../shared/files/file-kind.ts";
import { useDocumentHtml } from "../../../shared/files/use-document-html.ts";
import { JobProgress } from "../../../shared/job.tsx";
import { EmptyState, Skeleton } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { EndMark } from "../reading/end-mark.tsx";
import { DocumentHtml } from "./document-html.tsx";
import "../messages.ts";
import "../../../shared/files/reader.css";

export interface DocumentInPageProps {
  readonly material: Material;
  readonly onEnd: () => void;
  /** Shown if the document can't be displayed. */
  readonly children?: ReactNode;
}

export function DocumentInPage({ material, onEnd, children }: DocumentInPageProps) {
  const { materialId, revision, title } = material;
  const found = useRead("materials.getMaterialDocument", { materialId, revision });
  const isWaiting = found.data?.state === "waiting";
  const content = useDocumentHtml({ materialId, revision }, found.data?.html ?? null);
  if (found.data === undefined)
    return (
      <div className="reader-body">
        <Loaded of={found}>{() => null}</Loaded>
      </div>
    );
  if (found.data.state === "failed")
    return (
      <div className="reader-body">
        <EmptyState icon="file" title={text("document.failed")} hint={found.data.problem ?? ""}>
          {children}
        </EmptyState>
      </div>
    );
  return (
    <section className="reader-body" tabIndex={0} aria-label={title}>
      {isWaiting ? (
        <div className="stack" role="status">
          <JobProgress job={found.data.job} label={text("document.waiting")} />
          <Skeleton lines={6} />
        </div>
      ) : (
        <Loaded of={content} lines={8}>
          {(html) => (
            <>
              <div className="prose stack document-note">
                <p className="faint">{text("document.note")}</p>
                {found.data.isCut && <Notice>{text("document.cut")}</Notice>}
              </div>
              <DocumentHtml html={html} isSlides={kindOfMaterial(material) === "slides"} />
              <EndMark onSeen={onEnd} />
            </>
          )}
        </Loaded>
      )}
    </section>
  );
}
