/** One text or file with its notes, and the tools to add more. */
import { useCallback, useRef, useState } from "react";
import { SheetOverlayContext } from "../../../shared/sheet.tsx";
import { Button } from "../../../ui/button.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import {
  type Annotation,
  idOfTarget,
  type NumberedAnnotation,
  type Paper,
  type Shape,
  type Target,
  urlOfFile,
} from "./annotation.ts";
import { AnnotationLayer } from "./annotation-layer.tsx";
import { AnnotationRow } from "./annotation-list.tsx";
import { DownloadPaper } from "./download-paper.tsx";
import { PaperView, paperKind } from "./paper-view.tsx";
import { scrollToShape, shapeInMargin } from "./paper-viewport.ts";
import { shapeFromSelection, shapeFromWords } from "./shapes.ts";
import type { Change } from "./unsent-changes.ts";
import { useAddNoteKey, useNoteEdits } from "./use-note-edits.ts";
import { type Tool, usePointerTool } from "./use-pointer-tool.ts";
import "../../../shared/files/reader.css";
import "./annotations.css";
import "./messages.ts";

const tools = ["select", "highlight", "comment", "drawing"] as const;

interface AnnotatedPaperProps {
  readonly target: Target;
  readonly paper: Paper;
  readonly title: string;
  readonly annotations: readonly NumberedAnnotation[];
  /** Edits of notes that haven't reached the server yet. */
  readonly changes: readonly Change[];
  readonly mayAnnotate: boolean;
}

export function AnnotatedPaper(props: AnnotatedPaperProps) {
  const { target, paper, title, annotations, changes } = props;
  const { isOwn, mayRemove, create, save, remove, removeIfBlank } = useNoteEdits(target);
  const kind = paperKind(paper);
  const mayAnnotate = props.mayAnnotate && kind !== null;
  const area = useRef<HTMLDivElement>(null);
  const addButton = useRef<HTMLDivElement>(null);
  const focusBefore = useRef<Element | null>(null);
  const [tool, setTool] = useState<Tool>("select");
  // After a reload, the grader continues with the note that wasn't sent yet.
  const unsent = changes.findLast(
    ({ annotation, isRemoval }) => !isRemoval && annotation.sha256 === paper.sha256,
  );
  const [selectedId, setSelectedId] = useState(unsent?.annotation.annotationId ?? null);
  const [editedId, setEditedId] = useState(mayAnnotate ? selectedId : null);
  const { sketch, handlers } = usePointerTool(tool, add, selectPin);
  const { attempt } = paper;
  const place = "place" in paper ? paper.place : 1;
  const [targetId, isReview] = [idOfTarget(target), "reviewId" in target];
  const getUrl = useCallback(
    () => urlOfFile(isReview ? { reviewId: targetId } : { submissionId: targetId }, attempt, place),
    [targetId, isReview, attempt, place],
  );

  /** Also deletes the comment that was open, if nothing was written in it. */
  function select(id: string | null, isEditing: boolean) {
    if (editedId !== id) removeIfBlank(annotations.find(({ annotationId }) => annotationId === editedId));
    if (editedId === null) focusBefore.current = document.activeElement;
    setSelectedId(id);
    setEditedId(isEditing ? id : null);
  }

  function add(shape: Shape) {
    const annotationId = create(paper.sha256, shape);
    getSelection()?.removeAllRanges();
    // Drawings often take several strokes, and opening a comment after each would be in the way.
    select(annotationId, shape.kind !== "drawing");
  }

  function addHere() {
    if (area.current === null) return;
    const shape = shapeFromSelection(area.current) ?? shapeInMargin(area.current, annotations.length);
    if (shape === null) toast(text("notes.notLoaded"));
    else add(shape);
  }

  function restoreFocus() {
    const before = focusBefore.current;
    const isThere = before instanceof HTMLElement && before.isConnected && before !== document.body;
    (isThere ? before : addButton.current?.querySelector("button"))?.focus({ preventScroll: true });
  }

  function removeNote(annotation: Annotation) {
    remove(annotation);
    focusBefore.current = null;
    restoreFocus();
  }

  function highlightWords(annotation: Annotation, words: string): boolean {
    const sheet = area.current?.querySelector<HTMLElement>(`[data-page="${annotation.shape.page}"]`);
    const shape = sheet ? shapeFromWords(sheet, words) : null;
    if (shape !== null) save({ ...annotation, shape });
    return shape !== null;
  }

  function selectPin(id: string) {
    const annotation = annotations.find(({ annotationId }) => annotationId === id);
    if (annotation !== undefined) select(annotation.annotationId, mayAnnotate && isOwn(annotation));
  }

  useAddNoteKey(mayAnnotate ? addHere : null);

  const overlay = (page: number) => (
    <AnnotationLayer
      annotations={annotations.filter(({ shape }) => shape.page === page)}
      sketch={sketch?.page === page ? sketch : null}
      selectedId={selectedId}
    />
  );
  const authors = new Set(annotations.map(({ author }) => author.personId));
  return (
    <>
      <div className="annotation-tools">
        {mayAnnotate && (
          <>
            <Segments
              label={text("notes.tool")}
              value={tool}
              onChange={setTool}
              options={tools.map((value) => ({ value, label: text(`notes.tool.${value}`) }))}
            />
            <div ref={addButton}>
              <Button look="quiet" icon="plus" onPress={addHere}>
                {text("notes.add")}
              </Button>
            </div>
          </>
        )}
        <DownloadPaper paper={paper} annotations={annotations} getUrl={getUrl} />
      </div>
      <div className="annotated-paper">
        {/* The list of notes and "Add note" do the same by keyboard. */}
        <div ref={area} className="annotation-area" data-tool={tool} {...handlers}>
          <SheetOverlayContext value={overlay}>
            <PaperView paper={paper} title={title} getUrl={getUrl} />
          </SheetOverlayContext>
        </div>
        {(mayAnnotate || annotations.length > 0) && (
          <section className="annotation-panel" aria-label={text("notes.title")}>
            {annotations.length === 0 && <p className="faint">{text("notes.none")}</p>}
            <ol>
              {annotations.map((annotation) => {
                const { annotationId, comment, shape } = annotation;
                const change = changes.find((each) => each.annotation.annotationId === annotationId);
                const editor = {
                  comment,
                  onComment: (typed: string) => save({ ...annotation, comment: typed }),
                  onWords: (words: string) => highlightWords(annotation, words),
                  onDone() {
                    select(null, false);
                    restoreFocus();
                  },
                };
                return (
                  <AnnotationRow
                    key={annotationId}
                    annotation={annotation}
                    hasPages={kind === "pdf"}
                    isSelected={annotationId === selectedId}
                    showsAuthor={authors.size > 1 || (mayAnnotate && !isOwn(annotation))}
                    refusal={change?.problem?.message}
                    onSelect={() => {
                      select(annotationId, mayAnnotate && isOwn(annotation));
                      if (area.current !== null) scrollToShape(area.current, shape);
                    }}
                    onRemove={mayAnnotate && mayRemove(annotation) ? () => removeNote(annotation) : null}
                    editor={annotationId === editedId ? editor : null}
                  />
                );
              })}
            </ol>
          </section>
        )}
      </div>
    </>
  );
}
