/** A note as it sits between the lines of code. */
import { IconButton } from "../../../ui/button.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import { type Annotation, pairs } from "../annotations/annotation.ts";
import { CommentEditor, type CommentEditorProps } from "../annotations/annotation-list.tsx";
import { linesText } from "./placed-notes.ts";
import type { Lines } from "./quoted-lines.ts";
import "./messages.ts";

interface LineNoteProps {
  readonly annotation: Annotation;
  /** Null for a note on the code as a whole. */
  readonly lines: Lines | null;
  /** Why the school didn't save it. */
  readonly refusal: string | undefined;
  /** Null if this person can't edit the note. */
  readonly onEdit: (() => void) | null;
  readonly onRemove: (() => void) | null;
  /** Null unless the grader is writing this note. */
  readonly editor: CommentEditorProps | null;
}

export function LineNote({ annotation, lines, refusal, onEdit, onRemove, editor }: LineNoteProps) {
  const { annotationId, author, shape, comment } = annotation;
  const heading = inOneLine(author.name, lines === null ? text("code.noLine") : linesText(lines));
  const labelOf = (action: "edit" | "remove") =>
    lines === null ? text(`code.${action}NoLine`) : text(`code.${action}`, { line: lines.last });
  const showsQuote = shape.kind === "highlight" || (lines === null && shape.quote !== "");
  return (
    <article className="line-note" data-note={annotationId} tabIndex={-1} aria-label={heading}>
      <div className="line-note-head">
        <span className="faint grow">
          {heading} {showsQuote && <q dir="auto">{shape.quote}</q>}
        </span>
        {onEdit !== null && editor === null && (
          <IconButton icon="edit" label={labelOf("edit")} onPress={onEdit} />
        )}
        {onRemove !== null && <IconButton icon="trash" label={labelOf("remove")} onPress={onRemove} />}
      </div>
      {shape.kind === "drawing" && <Stroke coordinates={shape.coordinates} />}
      {editor === null ? (
        <p className="annotation-text" dir="auto">
          {comment}
        </p>
      ) : (
        <CommentEditor {...editor} />
      )}
      {refusal !== undefined && (
        <p className="field-error" role="alert">
          {text("notes.refused", { reason: refusal })}
        </p>
      )}
    </article>
  );
}

/** A drawing can't lie over code, whose lines wrap and move apart, so it's shown under the line where it begins. */
function Stroke({ coordinates }: { readonly coordinates: readonly number[] }) {
  const points = pairs(coordinates);
  const [xs, ys] = [points.map(([x]) => x), points.map(([, y]) => y)];
  const [left, top] = [Math.min(...xs) - 0.5, Math.min(...ys) - 0.5];
  const box = [left, top, Math.max(...xs) + 0.5 - left, Math.max(...ys) + 0.5 - top];
  return (
    <svg
      className="line-note-stroke"
      viewBox={box.join(" ")}
      role="img"
      aria-label={text("notes.kind.drawing")}
    >
      <polyline
        className="annotation-drawing"
        points={coordinates.join(" ")}
        vectorEffect="non-scaling-stroke"
      />
    </svg>
  );
}
