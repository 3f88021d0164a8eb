/** Search results with the text around each match. Every match links to its place. */

import { Link } from "@tanstack/react-router";
import { createElement, Fragment, type ReactNode } from "react";
import type { SearchPlace, SearchResult } from "../../client/contract.ts";
import { iconOf } from "../../shared/features.ts";
import { addressOf } from "../../shared/links/place-address.ts";
import { placeLabel } from "../../shared/links/place-label.ts";
import { Formula } from "../../shared/markdown/formula.tsx";
import { hasOriginal, Original } from "../../shared/originals/original.tsx";
import { Badge } from "../../ui/elements.tsx";
import { Icon } from "../../ui/icon.tsx";
import { labelOf, text } from "../../ui/text.ts";
import { type ExcerptPart, withFormulas } from "./excerpt-parts.ts";
import "./messages.ts";
import "../../shared/markdown/markdown.css";
import "./search.css";

export function ResultList({
  results,
  label,
}: {
  readonly results: readonly SearchResult[];
  readonly label: string;
}) {
  return (
    <ol className="list results" aria-label={label}>
      {results.map((result) => (
        <li key={`${result.kind} ${result.sourceId}`} className="result">
          <Icon name={iconOf(result.kind)} />
          <div className="grow stack-tight">
            <Link to={addressOf(result, soleOf(result))} className="item-title">
              {result.title}
            </Link>
            <p className="faint">
              {labelOf(`kind.${result.kind}`)} · {result.course.code} · {result.course.term}
            </p>
            <ul className="result-places">
              {result.places
                .filter(({ excerpt }) => excerpt.length > 0)
                .map((place) => (
                  <li key={addressOf(result, place) + place.excerpt[0]?.text}>
                    <PlaceOf result={result} place={place} />
                    {hasOriginal(result.kind, place.place) && <PictureOf result={result} place={place} />}
                  </li>
                ))}
            </ul>
          </div>
        </li>
      ))}
    </ol>
  );
}

/** If there's only one match, the title links to it too. */
function soleOf({ places }: SearchResult): SearchPlace | undefined {
  return places.length === 1 ? places[0] : undefined;
}

function PlaceOf({ result, place }: { readonly result: SearchResult; readonly place: SearchPlace }) {
  const heading = result.kind === "material" ? place.heading?.split(" › ").at(-1) : null;
  const name =
    place.replyId === null
      ? [placeLabel(place.place), heading].filter(Boolean).join(" · ")
      : text("search.answer");
  // In other texts, such as code, dollar signs needn't be formulas.
  const parts = place.pageText ? withFormulas(place.excerpt) : place.excerpt;
  const lines = createElement(Fragment, null, ...parts.map(segmentOf));
  // A place without a name, such as a chat message, is opened by its text.
  if (name === "")
    return (
      <p className="result-text">
        {place.place === "" ? lines : <Link to={addressOf(result, place)}>{lines}</Link>}
      </p>
    );
  return (
    <p className="result-text">
      <Link to={addressOf(result, place)} className="result-place">
        {name}
      </Link>{" "}
      {lines} {place.pageText?.isByModel && <Badge>{text("search.byModel")}</Badge>}
    </p>
  );
}

/** The picture of a match. The text next to it says the same, and has the link for the keyboard and for screen readers. */
function PictureOf({ result, place }: { readonly result: SearchResult; readonly place: SearchPlace }) {
  return (
    <Original
      materialId={result.sourceId}
      place={place.place}
      passage={place.excerpt.map((segment) => segment.text).join("")}
      matches={place.excerpt.flatMap((segment) => (segment.isHit ? segment.text : []))}
      pixels={1_000}
      alt={result.title}
    >
      {(picture) =>
        picture && (
          <Link to={addressOf(result, place)} className="result-picture" tabIndex={-1} aria-hidden>
            {picture}
          </Link>
        )
      }
    </Original>
  );
}

function segmentOf({ text, isHit, isFormula }: ExcerptPart): ReactNode {
  const shown = isFormula ? <Formula tex={text} isBlock={false} /> : text;
  return isHit ? <mark>{shown}</mark> : shown;
}
