/** Sets CodeMirror up for reading: keys, search, differences, languages, and line numbers that can be picked. */
import { standardKeymap } from "@codemirror/commands";
import { LanguageDescription } from "@codemirror/language";
import { languages } from "@codemirror/language-data";
import { getChunks, unifiedMergeView } from "@codemirror/merge";
import { search, searchKeymap } from "@codemirror/search";
import { Compartment, EditorState, type Extension } from "@codemirror/state";
import {
  type BlockInfo,
  Decoration,
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  type KeyBinding,
  keymap,
  lineNumbers,
  panels,
} from "@codemirror/view";
import { text } from "../../../ui/text.ts";
import { editorTheme } from "./editor-theme.ts";
import { nameOf } from "./file-paths.ts";
import "./messages.ts";

export interface LineRange {
  readonly first: number;
  readonly last: number;
}

const differences = new Compartment();

interface ReadOptions {
  readonly label: string;
  /** Outside the shadow root, so that the page knows that people are typing there. */
  readonly searchBar: HTMLElement;
}

/** CodeMirror finds the next line by its place on the screen, and jumps to the end of the file if a note is there. So these keys count lines. */
const lineKeys = Object.entries({ ArrowUp: -1, ArrowDown: 1 }).map(([key, step]): KeyBinding => {
  const move = (selects: boolean) => (view: EditorView) => {
    const { doc, selection } = view.state;
    const { anchor, head: from } = selection.main;
    const line = doc.lineAt(from);
    const number = line.number + step;
    const next = doc.line(Math.min(Math.max(1, number), doc.lines));
    const column = number < 1 ? 0 : number > doc.lines ? next.length : from - line.from;
    const head = Math.min(next.from + column, next.to);
    view.dispatch({ selection: { anchor: selects ? anchor : head, head }, scrollIntoView: true });
    return true;
  };
  return { key, run: move(false), shift: move(true) };
});

/** Code that has a cursor, but can't be changed. */
export function readOnlyCode({ label, searchBar }: ReadOptions): Extension {
  return [
    EditorState.readOnly.of(true),
    // Phones must not open their keyboard for it.
    EditorView.contentAttributes.of({ "aria-label": label, inputmode: "none", tabindex: "0" }),
    EditorView.lineWrapping,
    highlightActiveLine(),
    highlightSpecialChars(),
    // The browser's own search would only find the lines that are drawn.
    search({ top: true }),
    panels({ topContainer: searchBar }),
    keymap.of([...lineKeys, ...standardKeymap, ...searchKeymap.filter(({ key }) => key !== "Mod-Alt-g")]),
    EditorState.phrases.of({
      Find: text("code.find"),
      next: text("code.findNext"),
      previous: text("code.findPrevious"),
      close: text("code.findClose"),
      "current match": text("code.findMatch"),
      "on line": text("code.findLine"),
      "Control character": text("code.controlCharacter"),
    }),
    differences.of([]),
    editorTheme,
  ];
}

/** Marks what differs from `original`, or nothing. The editor stays, so a note that is being written keeps the focus. */
export function showDifferences(view: EditorView, original: string | null): void {
  const diffConfig = { scanLimit: 20_000, timeout: 500 };
  const marks =
    original === null ? [] : unifiedMergeView({ original, mergeControls: false, gutter: false, diffConfig });
  view.dispatch({ effects: differences.reconfigure(marks) });
  const first = getChunks(view.state)?.chunks[0];
  if (first === undefined || view.state.selection.main.head > 0 || view.scrollDOM.scrollTop > 0) return;
  const anchor = Math.min(first.fromB, view.state.doc.length);
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { yMargin: 100 }) });
}

/** Draws a line above each cell of a notebook. */
export const cellDividers: Extension = EditorView.decorations.compute([], ({ doc }) => {
  const divider = Decoration.line({ class: "cm-cellStart" });
  const starts = [...doc.toString().matchAll(/(?<=\n)# %%/g)];
  return Decoration.set(starts.map(({ index }) => divider.range(index)));
});

/** What these endings mean in courses, where CodeMirror doesn't know them or guesses another language. */
const languageByEnding = new Map([
  ["m", "Octave"],
  ["rkt", "Scheme"],
  ["asm", "Gas"],
  ["ipynb", "JSON"],
]);

/** Downloads the colors of one language. Code is readable without them, so this never fails. */
export async function loadLanguage(path: string, language: string | null): Promise<Extension> {
  const name = nameOf(path);
  const known = language ?? languageByEnding.get(name.split(".").at(-1) ?? "");
  const description =
    known === undefined
      ? (LanguageDescription.matchFilename(languages, name) ??
        LanguageDescription.matchFilename(languages, name.toLowerCase()))
      : LanguageDescription.matchLanguageName(languages, known);
  return (await description?.load().catch(() => undefined))?.language ?? [];
}

/** Line numbers that report a click, or the lines that were dragged over. */
export function lineNumbersToPick(
  onPick: ((lines: LineRange, withShift: boolean) => void) | null,
): Extension {
  if (onPick === null) return lineNumbers();
  function mousedown(view: EditorView, start: BlockInfo, event: Event): boolean {
    if (!(event instanceof MouseEvent) || event.button !== 0) return false;
    const { doc } = view.state;
    const select = ({ clientY }: MouseEvent): LineRange => {
      const ends = [start, view.lineBlockAtHeight(clientY - view.documentTop)];
      const [first = 1, last = 1] = ends.map(({ from }) => doc.lineAt(from).number).sort((a, b) => a - b);
      view.dispatch({ selection: { anchor: doc.line(first).from, head: doc.line(last).to } });
      return { first, last };
    };
    const picking = new AbortController();
    const { signal } = picking;
    const host = view.root instanceof ShadowRoot ? view.root.host : view.dom;
    let last = event;
    const finish = (up: MouseEvent) => {
      picking.abort();
      host.removeAttribute("data-takes-keys");
      onPick?.(select(up), up.shiftKey);
    };
    const move = (moved: MouseEvent) => {
      last = moved;
      select(moved);
    };
    view.focus();
    addEventListener("mousemove", move, { signal });
    addEventListener("mouseup", finish, { signal });
    // Quick typists start before they release the mouse button. That letter must begin the note, not act as a grading shortcut.
    host.setAttribute("data-takes-keys", "");
    view.dom.addEventListener("keydown", ({ key }) => key.length === 1 && finish(last), { signal });
    return true;
  }
  return [
    lineNumbers({ domEventHandlers: { mousedown } }),
    EditorView.editorAttributes.of({ class: "cm-pickable" }),
  ];
}

/** The selection or the cursor's line. If the cursor is out of sight and the focus is elsewhere, the first line in sight. */
export function selectedLines(view: EditorView): LineRange {
  const { doc, selection } = view.state;
  const { from, to, empty } = selection.main;
  const { scrollTop, clientHeight } = view.scrollDOM;
  const { top, bottom } = view.lineBlockAt(from);
  const isHidden = empty && !view.hasFocus && (bottom < scrollTop || top > scrollTop + clientHeight);
  const first = doc.lineAt(isHidden ? view.lineBlockAtHeight(scrollTop + view.defaultLineHeight).from : from);
  // A selection of whole lines ends at the start of the next.
  return { first: first.number, last: empty ? first.number : doc.lineAt(to - 1).number };
}
