/** A line of a sheet, with the button that divides the sheet there. */

import { type CSSProperties, type MouseEvent, useState } from "react";
import type { Piece, Place } from "../../../../../src/shared/sheets/spans.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { type Box, placeIn } from "../../../shared/regions/place-in.ts";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import type { Editing, SheetFile } from "./marks.ts";

interface SheetPieceProps extends Pick<Editing, "imageUrl"> {
  readonly id: string | undefined;
  readonly piece: Piece;
  readonly pages: SheetFile["pages"];
  /** The marked figures that reach into it. */
  readonly figures: readonly Box[];
  /** Whether a mark begins at its top. */
  readonly isFirst: boolean;
  readonly onDivide: (place: Place) => void;
}

/** The height of a line, as a share of the width. A click within that distance of a piece's top means the whole line. */
const lineShare = 0.05;

export function SheetPiece({ id, piece, pages, figures, isFirst, imageUrl, onDivide }: SheetPieceProps) {
  const { at, offset, area, markdown, isRunningHead } = piece;
  const [hovered, setHovered] = useState(0);
  const page = pages[(area?.page ?? 0) - 1];
  const height = area === null ? 0 : Math.max(1, area.bottom - area.top);
  const lineHeightMax = lineShare * ((area?.right ?? 0) - (area?.left ?? 0));

  /** How many points below its top the pointer is. A key press has no position. */
  function depthOf({ currentTarget, clientY, type, detail }: MouseEvent): number {
    const box = currentTarget.getBoundingClientRect();
    const y = (height * (clientY - box.top)) / box.height;
    const isOnText = y + (area?.top ?? 0) < (piece.baseline ?? 0) + (piece.size ?? 0) / 2;
    return (type === "click" && detail === 0) || y < lineHeightMax || isOnText || y > height - 3
      ? 0
      : Math.round(y);
  }

  return (
    <div
      id={id}
      className="sheet-strip"
      data-left-out={(isRunningHead && !isFirst) || undefined}
      style={{ "--cut": `${(100 * hovered) / (height || 1)}%` } as CSSProperties}
    >
      {(!isFirst || height > lineHeightMax) && (
        // Keyboards use "Divide" and the arrows of a mark instead of a stop on every line.
        <button
          type="button"
          className="sheet-divide"
          tabIndex={at === 0 && !isFirst ? 0 : -1}
          title={text("sheet.divideHere")}
          aria-label={text("sheet.divideHere")}
          onMouseMove={(event) => setHovered(depthOf(event))}
          onMouseLeave={() => setHovered(0)}
          onClick={(event) => {
            const depth = depthOf(event);
            if (depth > 0 || !isFirst) onDivide({ at, offset: offset + depth });
          }}
        >
          {(hovered > 0 || !isFirst) && <Icon name="plus" />}
        </button>
      )}
      {area === null || page === undefined ? (
        <div dir="auto">
          <Markdown source={markdown} imageUrl={imageUrl} />
        </div>
      ) : (
        <div className="sheet-picture" style={{ aspectRatio: (area.right - area.left) / height }}>
          <img
            src={imageUrl(page.imageId) ?? undefined}
            alt={piece.text}
            style={placeIn(area, { left: 0, top: 0, right: page.width, bottom: page.height })}
          />
          {figures.map((figure) => (
            <span
              key={`${figure.left} ${figure.top}`}
              className="sheet-figure"
              style={placeIn(area, figure)}
            />
          ))}
        </div>
      )}
    </div>
  );
}
