/**
 * Shows code with CodeMirror, read-only. The editor is in a shadow root, because only there does it add its styles in a way
 * that our content security policy allows. What sits between the lines stays in the page, and is shown through slots. The
 * grading keys work in the code, because the page sees its events as those of a plain element.
 */
import { goToNextChunk } from "@codemirror/merge";
import { StateEffect } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import {
  type ReactNode,
  type Ref,
  useEffectEvent,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { type MarkedLines, notesInCode, setNotes, slotAfter } from "./editor-notes.ts";
import {
  cellDividers,
  type LineRange,
  lineNumbersToPick,
  loadLanguage,
  readOnlyCode,
  selectedLines,
  showDifferences,
} from "./editor-setup.ts";

export interface CodeEditorHandle {
  focus(): void;
  goToNextChange(): void;
  selectedLines(): LineRange;
}

/** A line to scroll to, and the selector of what gets the focus under it. */
export interface Place {
  readonly line: number;
  readonly focus: string;
}

interface CodeEditorProps {
  readonly ref: Ref<CodeEditorHandle>;
  readonly path: string;
  /** The programming language of a notebook. Null for other files, whose path tells the language. */
  readonly language: string | null;
  readonly code: string;
  /** The text to show the differences from. */
  readonly original: string | null;
  readonly marked: readonly MarkedLines[];
  /** What to show under which line. */
  readonly blocks: readonly { readonly key: string; readonly line: number; readonly content: ReactNode }[];
  readonly place: Place | null;
  /** Called when someone clicks or drags over line numbers. */
  readonly onLines: ((lines: LineRange, withShift: boolean) => void) | null;
}

export function CodeEditor(props: CodeEditorProps) {
  const { ref, path, language, code, original, marked, blocks, place, onLines } = props;
  const host = useRef<HTMLDivElement>(null);
  const searchBar = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<EditorView | null>(null);
  const onPick = useEffectEvent((lines: LineRange, withShift: boolean) => onLines?.(lines, withShift));
  const mayPick = onLines !== null;

  useLayoutEffect(() => {
    if (host.current === null || searchBar.current === null) return;
    const root = host.current.shadowRoot ?? host.current.attachShadow({ mode: "open" });
    const created = new EditorView({
      parent: root,
      doc: code,
      extensions: [
        lineNumbersToPick(mayPick ? onPick : null),
        readOnlyCode({ label: path, searchBar: searchBar.current }),
        notesInCode,
        language === null ? [] : cellDividers,
      ],
    });
    void loadLanguage(path, language).then((colors) =>
      created.dispatch({ effects: StateEffect.appendConfig.of(colors) }),
    );
    setView(created);
    return () => created.destroy();
  }, [path, language, code, mayPick]);

  useLayoutEffect(() => {
    // For a moment after the code has changed, `view` is the one that was destroyed.
    if (view?.dom.isConnected)
      view.dispatch({ effects: setNotes.of({ marked, slots: blocks.map(({ line }) => line) }) });
  }, [view, marked, blocks]);

  useLayoutEffect(() => {
    if (view?.dom.isConnected) showDifferences(view, original);
  }, [view, original]);

  const reached = useRef<Place | null>(null);
  useLayoutEffect(() => {
    if (!view?.dom.isConnected || place === null || place === reached.current) return;
    reached.current = place;
    const { from } = view.state.doc.line(Math.min(place.line, view.state.doc.lines));
    // This draws the line and its slot at once, so no key that is typed next is taken for a deduction.
    view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from) });
    const element = host.current?.querySelector<HTMLElement>(place.focus);
    element?.focus({ preventScroll: true });
    const slotted = element?.closest("[slot]");
    if ((slotted?.getBoundingClientRect().bottom ?? 0) > view.dom.getBoundingClientRect().bottom)
      view.dispatch({ effects: EditorView.scrollIntoView(from, { y: "center" }) });
    // On a phone, the page may have to scroll too.
    requestAnimationFrame(() => slotted?.scrollIntoView({ block: "nearest" }));
  }, [view, place]);

  useImperativeHandle(ref, () => ({
    focus: () => view?.focus(),
    goToNextChange: () => void (view && goToNextChunk(view) && view.focus()),
    selectedLines: () => (view === null ? { first: 1, last: 1 } : selectedLines(view)),
  }));

  return (
    <>
      <div ref={searchBar} className="code-search" />
      <div ref={host} className="code-editor">
        {blocks.map(({ key, line, content }) => (
          <div key={key} slot={slotAfter(line)} dir={document.dir || "ltr"}>
            {content}
          </div>
        ))}
      </div>
    </>
  );
}
