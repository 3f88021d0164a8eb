/** The outline next to the reader: the items of the module, with the headings of the open one below its title. */
import type { RefObject } from "react";
import type { PDFDocumentProxy } from "../../../shared/files/pdf-open.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Skeleton } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { titleOfModule } from "../contents/module-card.tsx";
import type { Contents } from "../contents/use-contents.ts";
import { useHeadings } from "./headings.ts";
import "../messages.ts";

interface ReaderOutlineProps {
  readonly materialId: string;
  readonly contents: Contents | undefined;
  /** The element that shows the material. */
  readonly viewer: RefObject<HTMLElement | null>;
  readonly pdf: PDFDocumentProxy | null;
  /** Called when people choose an entry. */
  readonly onGo: () => void;
}

export function ReaderOutline({ materialId, contents, viewer, pdf, onGo }: ReaderOutlineProps) {
  const ownTitle = contents?.items.find(({ id }) => id === materialId)?.title;
  const headings = useHeadings(viewer, pdf).filter(({ title }, at) => at > 0 || title !== ownTitle);
  const group = contents?.groups.find(({ items }) => items.some(({ id }) => id === materialId));
  const topLevel = Math.min(...headings.map(({ level }) => level));
  const headingList = headings.length > 0 && (
    <ol className="reader-headings" aria-label={text("reader.headings")}>
      {headings.map(({ place, title, level }) => (
        <li key={`${place} ${title}`} style={{ ["--depth" as string]: Math.min(level - topLevel, 3) }}>
          <PlaceLink href={`${location.pathname}${location.search}#${place}`} onClick={onGo}>
            <bdi>{title}</bdi>
          </PlaceLink>
        </li>
      ))}
    </ol>
  );
  if (group === undefined)
    return <div className="reader-outline">{headingList || (!contents?.isComplete && <Skeleton />)}</div>;
  return (
    <nav className="reader-outline" aria-label={titleOfModule(group.module)}>
      <p className="nav-title">
        <bdi>{titleOfModule(group.module)}</bdi>
      </p>
      <ol>
        {group.items.map(({ id, title, path }) =>
          id === materialId ? (
            <li key={id} ref={scrollIntoPanel}>
              <span aria-current="page">
                <bdi>{title}</bdi>
              </span>
              {headingList}
            </li>
          ) : (
            <li key={id}>
              <PlaceLink href={path} onClick={onGo}>
                <bdi>{title}</bdi>
              </PlaceLink>
            </li>
          ),
        )}
      </ol>
    </nav>
  );
}

function scrollIntoPanel(entry: HTMLElement | null): void {
  entry?.scrollIntoView({ block: "nearest" });
}
