/** Shows instructors what search and the tutor have read from a file, so that they can compare it with the original. */
import { useParams } from "@tanstack/react-router";
import { withImagesFrom } from "../../../../../src/shared/place-address.ts";
import { Loaded, Paged } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { EmptyState, PageTitle } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";
import "../materials.css";

type Passage = ReadOutput<"search.readPassages">["items"][number];

export function ExtractedTextPage() {
  const { courseId = "", materialId = "" } = useParams({ strict: false });
  const material = useRead("materials.getMaterial", { materialId });
  const index = useRead("search.getCourseIndex", { courseId, kind: "material" });
  const source = index.data?.sources.find(({ sourceId }) => sourceId === materialId);
  const isReading = source?.state === "waiting" || source?.state === "scanning";
  return (
    <div className="stack">
      <Loaded of={material}>
        {({ title }) => (
          <header className="stack-tight">
            <PlaceLink href={places.material(courseId, materialId)}>
              <bdi>{title}</bdi>
            </PlaceLink>
            <PageTitle title={text("extracted.title")} />
            <p className="soft">{text("extracted.hint")}</p>
          </header>
        )}
      </Loaded>
      <Loaded of={index}>
        {() => (
          <>
            {source?.problem && <Notice tone="warm">{source.problem}</Notice>}
            {source?.hasHiddenText && <Notice>{text("extracted.hidden")}</Notice>}
            {isReading ? (
              <p role="status">{text("extracted.reading")}</p>
            ) : (
              <Passages courseId={courseId} materialId={materialId} />
            )}
          </>
        )}
      </Loaded>
    </div>
  );
}

function Passages({ courseId, materialId }: Readonly<Record<"courseId" | "materialId", string>>) {
  const passages = usePages("search.readPassages", { courseId, sourceId: materialId });
  return (
    <Paged of={passages}>
      {(items) =>
        items.length === 0 ? (
          <EmptyState icon="file" title={text("extracted.none")} hint={text("extracted.noneHint")} />
        ) : (
          <ol className="extracted-passages" aria-label={text("extracted.title")}>
            {/* A passage has no id other than its position in the file. */}
            {[...items.entries()].map(([position, passage]) => (
              <PassageItem key={position} passage={passage} materialId={materialId} />
            ))}
          </ol>
        )
      }
    </Paged>
  );
}

function PassageItem({ passage, materialId }: { readonly passage: Passage; readonly materialId: string }) {
  const where = [placeLabel(passage.place), passage.heading].filter(Boolean).join(" · ");
  return (
    <li className="stack-tight">
      {where !== "" && (
        <PlaceLink className="extracted-place" href={passage.path}>
          <bdi>{where}</bdi>
        </PlaceLink>
      )}
      <Markdown source={withImagesFrom(materialId, passage.text)} />
    </li>
  );
}
