/** What only the instructor sees of a slide: notes, sources, and what was repaired. */

import { useParams } from "@tanstack/react-router";
import { placeAddress } from "../../../../../src/shared/place-address.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { type DeckView, numbered, type Slide } from "../deck/decks.ts";

export function Notes({ slide: { notes, sources } }: { readonly slide: Slide }) {
  const { courseId = "" } = useParams({ strict: false });
  return (
    <div className="stack-tight">
      <h2 className="slide-notes-title">{text("slides.notesAndSources")}</h2>
      {notes !== "" && (
        <p className="preserve" dir="auto">
          {notes}
        </p>
      )}
      {sources.length === 0 && <p className="faint">{text("slides.noSources")}</p>}
      {numbered(sources).map(({ at, item: { statement, materialId, title, place, quote } }) => (
        <div key={at} className="slide-source">
          {!quote.includes(statement) && <p dir="auto">{statement}</p>}
          {quote !== "" && (
            <p className="soft" dir="auto">
              <q>{quote}</q>
            </p>
          )}
          <a
            href={placeAddress(
              `/courses/${courseId}/materials/${encodeURIComponent(materialId)}`,
              place,
              quote,
            )}
            target="_blank"
            rel="noreferrer"
          >
            {[title, placeLabel(place)].filter(Boolean).join(" · ")}
          </a>
        </div>
      ))}
    </div>
  );
}

export function Repairs({ repairs }: Pick<DeckView, "repairs">) {
  if (repairs.length === 0) return null;
  return (
    <Notice>
      {numbered(repairs).map(({ at, item }) => (
        <div key={at}>
          <p className="notice-title">{item.what}</p>
          <p>{item.why}</p>
        </div>
      ))}
    </Notice>
  );
}
