/** The changes to a sheet that aren't saved yet, with the keys for Undo and Redo. */
import { useEffect, useState } from "react";
import { draftOf, forgetDraft, keepField } from "../../../client/drafts.ts";
import { type Direction, directionOf, type History, stepped } from "./history.ts";

/** Elements in which we ignore the Undo and Redo shortcuts: text fields have their own undo, and a dialog hides the sheet. */
const takesKeys =
  "textarea, input:not([type=checkbox]), [contenteditable], [role=dialog], [role=alertdialog]";

/** The latest state is saved in the browser under the name `draft`. After a reload it's restored as `kept`, the only step in the history. */
export function useHistory<State extends object>(draft: string, saved: State) {
  const [kept] = useState((): State | undefined => {
    const edited = draftOf(draft).edited as Partial<State> | undefined;
    return edited === undefined ? undefined : { ...saved, ...edited };
  });
  const [history, setHistory] = useState<History<State>>({
    done: kept === undefined ? [] : [kept],
    undone: [],
  });
  const edited = history.done.at(-1) ?? saved;

  function show(next: History<State>) {
    setHistory(next);
    if (next.done.length > 0) keepField(draft, "edited", next.done.at(-1));
    else forgetDraft(draft);
  }
  const step = (direction: Direction) => show(stepped(history, direction));

  useEffect(() => {
    function onKeyDown(event: KeyboardEvent) {
      const direction = directionOf(event);
      if (direction === null || (event.target instanceof Element && event.target.closest(takesKeys))) return;
      event.preventDefault();
      step(direction);
    }
    document.addEventListener("keydown", onKeyDown);
    return () => document.removeEventListener("keydown", onKeyDown);
  });

  return {
    edited,
    isKept: edited === kept,
    isChanged: history.done.length > 0,
    canRedo: history.undone.length > 0,
    step,
    change: (changes: Partial<State>) =>
      show({ done: [...history.done, { ...edited, ...changes }], undone: [] }),
  };
}
