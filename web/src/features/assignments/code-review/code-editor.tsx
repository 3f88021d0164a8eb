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
  type LineRange,
  lineNumbersToPick,
  loadLanguage,
  readOnlyCode,
  selectedLines,
} from "./editor-setup.ts";

export interface CodeEditorHandle {
  focus(): void;
  goToNextChange(): void;
  /** The selection or the cursor's line. If that's out of sight, the first line in sight. */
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
  /** Null if the path says which it is. */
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
        readOnlyCode({ label: path, original, searchBar: searchBar.current }),
        notesInCode,
      ],
    });
    void loadLanguage(path, language).then((colors) =>
      created.dispatch({ effects: StateEffect.appendConfig.of(colors) }),
    );
    setView(created);
    return () => created.destroy();
  }, [path, language, code, original, mayPick]);

  useLayoutEffect(() => {
    // For a moment after the code has changed, `view` is the one that was destroyed.
    if (view?.dom.isConnected)
      view.dispatch({ effects: setNotes.of({ marked, slots: blocks.map(({ line }) => line) }) });
  }, [view, marked, blocks]);

  const reached = useRef<Place | null>(null);
  useLayoutEffect(() => {
    if (!view?.dom.isConnected || place === null || place === reached.current) return;
    reached.current = place;
    const { from } = view.state.doc.line(Math.min(place.line, view.state.doc.lines));
    const { main } = view.state.selection;
    const selection = main.from <= from && from <= main.to ? main : { anchor: from };
    // This draws the line and its slot at once, so no key that is typed next is taken for a deduction.
    view.dispatch({ selection, effects: EditorView.scrollIntoView(from) });
    const element = host.current?.querySelector<HTMLElement>(place.focus);
    element?.focus({ preventScroll: true });
    requestAnimationFrame(() => element?.closest("[slot]")?.scrollIntoView({ block: "nearest" }));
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
