/** Code with each note under its lines, and the means to add more. */
import { type ReactNode, useEffect, useEffectEvent, useMemo, useRef, useState } from "react";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { Target } from "../annotations/annotation.ts";
import type { Change } from "../annotations/unsent-changes.ts";
import { useAddNoteKey, useNoteEdits } from "../annotations/use-note-edits.ts";
import type { AttemptFile } from "./attempt-files.ts";
import { CodeEditor, type CodeEditorHandle, type Place } from "./code-editor.tsx";
import type { LineRange } from "./editor-setup.ts";
import type { Code } from "./file-content.ts";
import { LineNote } from "./line-note.tsx";
import type { NotebookPart } from "./notebook.ts";
import type { PlacedNote } from "./placed-notes.ts";
import "./messages.ts";

/** How many characters of a note's lines are quoted, for the tutor and in the download of notes. */
const excerptLength = 400;

export interface NotesOnCode {
  readonly target: Target;
  readonly file: AttemptFile;
  readonly notes: readonly PlacedNote[];
  /** Edits of notes that haven't reached the server yet. */
  readonly changes: readonly Change[];
  /** The note to go to. It's a new object each time that someone asks for it. */
  readonly sought: { readonly noteId?: string } | null;
  readonly mayAnnotate: boolean;
}

interface AnnotatedCodeProps extends NotesOnCode {
  readonly code: Code;
  /** The text to show the differences from. */
  readonly original: string | null;
  readonly title: ReactNode;
  readonly notice: string | null;
}

export function AnnotatedCode(props: AnnotatedCodeProps) {
  const { file, code, original, changes, sought, mayAnnotate } = props;
  const edits = useNoteEdits(props.target);
  const editor = useRef<CodeEditorHandle>(null);
  const [editedId, setEditedId] = useState<string | null>(null);
  const [place, setPlace] = useState<Place | null>(null);
  const sourceLines = useMemo(() => code.text.split("\n"), [code.text]);
  const within = (line: number) => Math.min(line, sourceLines.length);
  // A note without lines comes after the last one.
  const notes = props.notes.map(({ annotation, lines }) => ({
    annotation,
    lines: lines && { ...lines, first: within(lines.first), last: within(lines.last) },
    line: within(lines?.last ?? Infinity),
  }));
  const noteOf = (id: string | null | undefined) => notes.find((note) => note.annotation.annotationId === id);
  const edited = noteOf(editedId);

  /** Also deletes the note that was open, if nothing was written in it. */
  function edit(id: string | null, line?: number) {
    if (id !== editedId) edits.removeIfBlank(edited?.annotation);
    setEditedId(id);
    if (id === null || line === undefined) editor.current?.focus();
    else setPlace({ line, focus: `[data-note="${id}"] textarea` });
  }

  function shapeOf({ first, last }: LineRange) {
    // The server would refuse a lone surrogate or a NUL character.
    const quote = sourceLines
      .slice(first - 1, last)
      .join("\n")
      .slice(0, excerptLength)
      .replaceAll(/[\p{Cs}\0]/gu, " ");
    const lines = { entry: file.entry ?? 0, first, last };
    return { kind: "comment" as const, page: 1, coordinates: [], offset: null, quote, lines };
  }

  function add(range: LineRange, extendsOpenNote = false) {
    if (!extendsOpenNote || !edited?.lines)
      return edit(edits.create(file.paper.sha256, shapeOf(range)), range.last);
    const first = Math.min(range.first, edited.lines.first);
    const last = Math.max(range.last, edited.lines.last);
    edits.save({ ...edited.annotation, shape: shapeOf({ first, last }) });
    edit(editedId, last);
  }

  const addHere = () => editor.current && add(editor.current.selectedLines());
  useAddNoteKey(mayAnnotate ? addHere : null);

  const goTo = useEffectEvent((id: string | undefined) => {
    const note = noteOf(id);
    if (id === undefined || note === undefined) return;
    if (mayAnnotate && changes.some((each) => each.annotation === note.annotation)) edit(id, note.line);
    else setPlace({ line: note.line, focus: `[data-note="${id}"]` });
  });
  useEffect(() => goTo(sought?.noteId), [sought]);

  const onLeave = useEffectEvent(() => edits.removeIfBlank(edited?.annotation));
  useEffect(() => () => onLeave(), []);

  const parts = useMemo(
    () =>
      (code.notebook?.parts ?? [])
        .map((part, at) => ({ ...part, key: `part ${at}` }))
        .filter(({ kind }) => kind !== "code")
        .map(({ key, ...part }) => ({ key, line: part.line, content: <BetweenCells {...part} /> })),
    [code.notebook],
  );
  const noteBlocks = notes.map(({ annotation, lines, line }) => {
    const id = annotation.annotationId;
    const remove = () => {
      edits.remove(annotation);
      editor.current?.focus();
    };
    const onComment = (comment: string) => edits.save({ ...annotation, comment });
    const content = (
      <LineNote
        key={id}
        annotation={annotation}
        lines={lines}
        refusal={changes.find((each) => each.annotation.annotationId === id)?.problem?.message}
        onEdit={mayAnnotate && edits.isOwn(annotation) ? () => edit(id, line) : null}
        onRemove={mayAnnotate && edits.mayRemove(annotation) ? remove : null}
        editor={id === editedId ? { comment: annotation.comment, onComment, onDone: () => edit(null) } : null}
      />
    );
    return { key: id, line, content };
  });

  return (
    <>
      <div className="code-head">
        {props.title}
        <span className="grow" />
        {original !== null && original !== code.text && (
          <Button look="quiet" icon="down" onPress={() => editor.current?.goToNextChange()}>
            {text("code.nextChange")}
          </Button>
        )}
        {mayAnnotate && (
          <Button look="quiet" icon="plus" onPress={addHere}>
            {text("notes.add")}
          </Button>
        )}
      </div>
      {props.notice !== null && <Notice>{props.notice}</Notice>}
      <CodeEditor
        ref={editor}
        path={file.path}
        language={code.notebook?.language ?? null}
        code={code.text}
        original={original}
        marked={notes.flatMap(({ annotation, lines }) =>
          lines ? { ...lines, comment: annotation.comment } : [],
        )}
        blocks={[...parts, ...noteBlocks]}
        place={place}
        onLines={mayAnnotate ? add : null}
      />
    </>
  );
}

/** A notebook's prose, or what a cell has put out. */
function BetweenCells({ kind, content }: NotebookPart) {
  return (
    <div className="code-cell" data-part={kind}>
      {kind === "markdown" ? (
        <Markdown source={content} />
      ) : kind === "image" ? (
        <img src={`data:image/png;base64,${content}`} alt={text("code.cellImage")} />
      ) : (
        <pre dir="ltr">{content}</pre>
      )}
    </div>
  );
}
