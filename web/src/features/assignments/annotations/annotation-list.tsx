/** The notes of a paper as a list. Graders write their comments here, and every keystroke is kept. */
import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import { CommentLibrary } from "../../../shared/grading/comment-library.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import type { NumberedAnnotation } from "./annotation.ts";
import "./messages.ts";

const commentLengthMax = limitOf("assignments.saveAnnotation", "comment");

export interface AnnotationRowProps {
  readonly annotation: NumberedAnnotation;
  readonly hasPages: boolean;
  readonly isSelected: boolean;
  readonly showsAuthor: boolean;
  /** Why the school didn't save it. */
  readonly refusal: string | undefined;
  readonly onSelect: () => void;
  /** Null if this person can't delete it. */
  readonly onRemove: (() => void) | null;
  /** Null unless the grader is writing this comment. */
  readonly editor: CommentEditorProps | null;
}

export function AnnotationRow(props: AnnotationRowProps) {
  const { annotation, hasPages, isSelected, showsAuthor, refusal, onSelect, onRemove, editor } = props;
  const { number, shape, comment, author } = annotation;
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isSelected) row.current?.scrollIntoView({ block: "nearest" });
  }, [isSelected]);
  const facts = [
    text(`notes.kind.${shape.kind}`),
    hasPages && text("notes.page", { page: shape.page }),
    showsAuthor && author.name,
  ];
  return (
    <li ref={row} className="annotation-row" aria-current={isSelected}>
      <button type="button" className="annotation-summary" onClick={onSelect}>
        <span className="annotation-number">{number}</span>
        <span className="grow">
          <span className="faint annotation-facts">
            {facts.filter(Boolean).join(" · ")} {shape.quote !== "" && <q dir="auto">{shape.quote}</q>}
          </span>
          {editor === null && (
            <span className="annotation-text" dir="auto">
              {comment}
            </span>
          )}
        </span>
      </button>
      {onRemove !== null && (
        <IconButton icon="trash" label={text("notes.remove", { number })} onPress={onRemove} />
      )}
      {refusal !== undefined && (
        <p className="field-error" role="alert">
          {text("notes.refused", { reason: refusal })}
        </p>
      )}
      {editor !== null && <CommentEditor {...editor} />}
    </li>
  );
}

export interface CommentEditorProps {
  readonly comment: string;
  readonly onComment: (comment: string) => void;
  /** Turns the note into a highlight of these words. Returns whether they were found. Code has lines instead. */
  readonly onWords?: (words: string) => boolean;
  readonly onDone: () => void;
}

export function CommentEditor({ comment, onComment, onWords, onDone }: CommentEditorProps) {
  const [words, setWords] = useState("");
  const [isMissing, setMissing] = useState(false);
  function onKeyDown(event: KeyboardEvent) {
    const isEnter = event.key === "Enter";
    const isSubmit = isEnter && (event.ctrlKey || event.metaKey || event.target instanceof HTMLInputElement);
    if (event.key !== "Escape" && !isSubmit) return;
    event.preventDefault();
    onDone();
  }
  return (
    // The fieldset handles keys only as shortcuts for the button inside it.
    <fieldset className="bare annotation-editor" onKeyDown={onKeyDown}>
      <TextField
        label={text("notes.comment")}
        rows={2}
        maxLength={commentLengthMax}
        autoFocus
        value={comment}
        onChange={onComment}
      />
      {onWords !== undefined && (
        <TextField
          label={text("notes.words")}
          type="search"
          maxLength={200}
          value={words}
          validationBehavior="aria"
          validate={() => (isMissing ? text("notes.wordsMissing") : null)}
          onChange={(typed) => {
            setWords(typed);
            setMissing(typed.trim() !== "" && !onWords(typed));
          }}
        />
      )}
      <CommentLibrary
        feedback={comment}
        onAdd={(saved) => onComment(`${comment} ${saved}`.trim().slice(0, commentLengthMax))}
      />
      <Button onPress={onDone}>{text("notes.done")}</Button>
    </fieldset>
  );
}
