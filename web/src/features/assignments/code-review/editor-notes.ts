/** Marks the lines that have notes in CodeMirror, and makes room between lines for what the page shows there. */
import { type Extension, RangeSet, StateEffect, StateField, type Text } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";
import { text } from "../../../ui/text.ts";
import type { LineRange } from "./editor-setup.ts";
import "./messages.ts";

export interface MarkedLines extends LineRange {
  readonly comment: string;
}

interface Notes {
  readonly marked: readonly MarkedLines[];
  /** The lines that have something under them. */
  readonly slots: readonly number[];
}

/** Replaces all marks and slots. */
export const setNotes = StateEffect.define<Notes>();

/** The name of the slot under a line. */
export const slotAfter = (line: number) => `after-${line}`;

const observers = new WeakMap<HTMLElement, ResizeObserver>();

class Slot extends WidgetType {
  readonly line: number;

  constructor(line: number) {
    super();
    this.line = line;
  }

  override eq(other: Slot): boolean {
    return other.line === this.line;
  }

  override get estimatedHeight(): number {
    return 80;
  }

  toDOM(view: EditorView): HTMLElement {
    const box = document.createElement("div");
    box.className = "cm-between";
    box.appendChild(document.createElement("slot")).name = slotAfter(this.line);
    // The editor doesn't see what happens in a slot, but has to move the line numbers when a note grows.
    const observer = new ResizeObserver(() => view.requestMeasure());
    observer.observe(box);
    observers.set(box, observer);
    return box;
  }

  override destroy(box: HTMLElement): void {
    observers.get(box)?.disconnect();
  }
}

const markedLine = Decoration.line({ class: "cm-noted" });

function decorate(doc: Text, { marked, slots }: Notes) {
  const lines = new Set(
    marked.flatMap(({ first, last }) => Array.from({ length: last - first + 1 }, (_, at) => first + at)),
  );
  const slotOf = (line: number) => Decoration.widget({ widget: new Slot(line), block: true, side: 1 });
  return Decoration.set(
    [
      ...[...lines].map((line) => markedLine.range(doc.line(line).from)),
      ...[...new Set(slots)].map((line) => slotOf(line).range(doc.line(line).to)),
    ],
    true,
  );
}

const notes = StateField.define<{ marked: Notes["marked"]; decorations: RangeSet<Decoration> }>({
  create: () => ({ marked: [], decorations: RangeSet.empty }),
  update(value, { effects, newDoc }) {
    const next = effects.find((effect) => effect.is(setNotes))?.value;
    return next === undefined ? value : { marked: next.marked, decorations: decorate(newDoc, next) };
  },
  provide: (field) => EditorView.decorations.from(field, ({ decorations }) => decorations),
});

/** Screen readers only read the line that the cursor moves to, so this adds its notes. */
const announceNotes = EditorView.updateListener.of(({ view, state, startState, selectionSet }) => {
  const line = state.doc.lineAt(state.selection.main.head).number;
  if (!selectionSet || !view.hasFocus || line === state.doc.lineAt(startState.selection.main.head).number)
    return;
  const effects = state
    .field(notes)
    .marked.filter(({ last }) => last === line)
    .map(({ comment }) => EditorView.announce.of(text("code.noteHere", { comment })));
  if (effects.length > 0) view.dispatch({ effects });
});

export const notesInCode: Extension = [notes, announceNotes];
