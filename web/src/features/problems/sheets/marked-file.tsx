/** One file of a sheet as its author made it, divided at its marks. */

import { Fragment, type ReactNode } from "react";
import { overlap, type Place, piecesOf, spansOf } from "../../../../../src/shared/sheets/spans.ts";
import type { SheetWarning } from "../../../../../src/shared/sheets/warnings.ts";
import { FigureBar } from "./figure-bar.tsx";
import { MarkBar } from "./mark-bar.tsx";
import {
  type Editing,
  type Mark,
  newMark,
  type SheetFile,
  type SheetText,
  stripId,
  targetsOf,
} from "./marks.ts";
import { ParagraphText } from "./paragraph-text.tsx";
import { SheetPiece } from "./sheet-piece.tsx";

interface MarkedFileProps extends Editing {
  readonly role: Mark["file"];
  readonly file: SheetFile;
  /** Shown beside the pictures. */
  readonly texts: readonly SheetText[];
  readonly onCorrect: (text: SheetText) => void;
  readonly warnings: readonly SheetWarning[];
  /** What to show under a mark's bar. */
  readonly noteAt: (mark: Mark) => ReactNode;
}

export function MarkedFile({ role, file, texts, onCorrect, warnings, noteAt, ...editing }: MarkedFileProps) {
  const { marks, onChange, imageUrl } = editing;
  const own = marks.filter((mark) => mark.file === role);
  const spans = spansOf(own, { problems: file.strips.length, solutions: file.strips.length });
  const figures = own.filter(({ kind }) => kind === "figure");
  const targets = targetsOf(marks);
  const warned = new Map(
    warnings.flatMap((each) =>
      each.kind === "noSolution" || each.kind === "answerInside" ? [[each.markId, each.kind] as const] : [],
    ),
  );

  function divide(place: Place) {
    const mark = newMark(marks, role, place, file, editing.lastId);
    onChange([...marks, mark], mark);
  }

  function contents(stretch: Parameters<typeof piecesOf>[1], isMarked: boolean) {
    const pieces = piecesOf(file.strips, stretch);
    const beginning = texts.filter(
      (each) => each.file === role && pieces.some(({ at, offset }) => at === each.at && offset === 0),
    );
    // Each paragraph of the text gets a row, beside the lines that it was read from.
    const rows = Map.groupBy(pieces, ({ at }) => beginning.findLast((each) => each.at <= at)?.at);
    return [...rows].map(([first, lines]) => (
      <div key={first ?? -1} className={texts.length > 0 ? "sheet-row" : undefined}>
        <div>
          {lines.map((piece) => (
            <Fragment key={piece.at}>
              {figures.map(
                (figure) =>
                  figure.at === piece.at &&
                  piece.offset === 0 && (
                    <FigureBar key={figure.markId} {...editing} {...{ figure, file, targets }} />
                  ),
              )}
              <SheetPiece
                id={piece.offset === 0 ? stripId({ file: role, at: piece.at }) : undefined}
                {...{ piece, imageUrl }}
                pages={file.pages}
                figures={figures.flatMap(({ area }) =>
                  area && piece.area && overlap(area, piece.area) ? area : [],
                )}
                isFirst={isMarked && piece === pieces[0]}
                onDivide={divide}
              />
            </Fragment>
          ))}
        </div>
        <div>
          {beginning.map(
            (each) =>
              each.at === first && (
                <ParagraphText key={String(each.isFigure)} paragraph={each} onChange={onCorrect} />
              ),
          )}
        </div>
      </div>
    ));
  }

  const [first] = spans;
  const before = { at: 0, offset: 0, end: first?.at ?? file.strips.length, endOffset: first?.offset ?? 0 };
  return (
    <div className="sheet-file">
      {before.end + before.endOffset > 0 && (
        <div className="sheet-segment" data-kind="skip">
          {contents(before, false)}
        </div>
      )}
      {spans.map(({ end, endOffset, ...mark }, at) => {
        const target = targets.find(
          ({ markId }) => markId === (mark.kind === "solution" ? mark.solves : mark.markId),
        );
        const room = { from: spans[at - 1]?.at ?? 0, to: Math.min(end, file.strips.length - 1) };
        const step =
          at -
          spans.findLastIndex(
            (each, place) => place < at && (each.kind !== "solution" || each.solves !== mark.solves),
          );
        return (
          <div
            key={mark.markId}
            className="sheet-segment"
            data-kind={target?.problem.isDropped ? "skip" : mark.kind}
          >
            <MarkBar
              {...editing}
              {...{ mark, file, targets, room, step }}
              warning={warned.get(mark.markId)}
              onDivide={end - mark.at > 1 ? () => divide({ at: mark.at + 1, offset: 0 }) : null}
            />
            {noteAt(mark)}
            {contents({ ...mark, end, endOffset }, true)}
          </div>
        );
      })}
    </div>
  );
}
