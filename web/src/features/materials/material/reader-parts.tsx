/** What the reader shows around a material, or in place of one that is locked or only a link. */

import { useState } from "react";
import type { Material } from "../../../client/contract.ts";
import { LockReasons } from "../../../shared/course/lock-reasons.tsx";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";

/** Says that this isn't the latest revision, with a link to it. */
export function RevisionNotice({
  material,
  isGone,
}: {
  readonly material: Material;
  readonly isGone: boolean;
}) {
  const { courseId, materialId, revision, latestRevision } = material;
  if (isGone)
    return (
      <Notice tone="warm">
        <p>{text("revision.gone")}</p>
      </Notice>
    );
  if (revision === latestRevision) return null;
  return (
    <Notice tone="warm">
      <p>
        {text("revision.old", { revision, latest: latestRevision })}{" "}
        <PlaceLink href={places.material(courseId, materialId)}>{text("revision.toLatest")}</PlaceLink>
      </p>
    </Notice>
  );
}

/** Explains why the material is locked. */
export function Locked({ material }: { readonly material: Material }) {
  return (
    <div className="reader-body">
      <EmptyState icon="key" title={text("lock.title")}>
        <LockReasons material={material} />
      </EmptyState>
    </div>
  );
}

/** Shows where a link leads before people open it. */
export function LinkCard({ material, onOpen }: { readonly material: Material; readonly onOpen: () => void }) {
  const url = material.url ?? "";
  return (
    <div className="reader-body">
      <EmptyState icon="next" title={material.title} hint={text("link.leads", { host: new URL(url).host })}>
        {material.description !== "" && <Markdown source={material.description} />}
        <a
          className="button"
          data-look="primary"
          href={url}
          target="_blank"
          rel="noopener noreferrer"
          onClick={onOpen}
        >
          <span>{text("link.open")}</span>
        </a>
      </EmptyState>
    </div>
  );
}

interface DownloadLinkProps {
  readonly getUrl: () => Promise<string>;
  readonly fileName: string;
}

/** Gets the link when people click, so that it can't have expired. */
export function DownloadLink({ getUrl, fileName }: DownloadLinkProps) {
  const [failed, setFailed] = useState(false);
  return (
    <button
      type="button"
      className="button reader-download"
      data-look="quiet"
      onClick={() =>
        void getUrl().then(
          (url) => {
            setFailed(false);
            location.assign(`${url}?download`);
          },
          () => setFailed(true),
        )
      }
      title={fileName}
    >
      <Icon name={failed ? "warn" : "download"} />
      <span>{text(failed ? "retry" : "reader.download")}</span>
    </button>
  );
}
