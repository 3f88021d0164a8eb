/** The keys of the grading pages. They work wherever the focus is, except where people write. */
import { type RefObject, useEffect } from "react";

/** Hears keys wherever the focus is, before fields and buttons do. */
export function useKeys(onKeyDown: (event: KeyboardEvent) => void): void {
  useEffect(() => {
    addEventListener("keydown", onKeyDown, true);
    return () => removeEventListener("keydown", onKeyDown, true);
  }, [onKeyDown]);
}

const overlays = "[role=dialog], [role=alertdialog], [role=menu], [role=listbox]";
const textFields =
  "textarea, select, [contenteditable], [data-takes-keys], input:not([type=radio], [type=checkbox], [inputmode=decimal])";

const isIn = ({ target }: KeyboardEvent, selector: string) =>
  target instanceof Element && target.closest(selector) !== null;

/** Whether a key alone can be a shortcut here. It can in a field for points, which takes no letters. */
export function isShortcut(event: KeyboardEvent): boolean {
  const isModified = event.ctrlKey || event.metaKey || event.altKey;
  return !isModified && !event.repeat && !isIn(event, `${overlays}, ${textFields}`);
}

/** The digit of a shortcut, or null. In a field for points, people are typing a number. */
export function digitOf(event: KeyboardEvent): number | null {
  const isDigit = /^\d$/.test(event.key) && isShortcut(event) && !isIn(event, "[inputmode=decimal]");
  return isDigit ? Number(event.key) : null;
}

/** The capital letter of a shortcut, or null. On a keyboard without Latin letters, the key's place decides. */
export function letterOf(event: KeyboardEvent): string | null {
  if (!isShortcut(event) || !/^\p{L}$/u.test(event.key)) return null;
  return /^[a-z]$/i.test(event.key) ? event.key.toUpperCase() : (/^Key(.)$/.exec(event.code)?.[1] ?? null);
}

/** Calls `onPress` for one key, such as "=". */
export function useShortcut(key: string, onPress: (() => void) | null): void {
  useKeys((event) => {
    if (onPress === null || event.key !== key || !isShortcut(event)) return;
    event.preventDefault();
    onPress();
  });
}

/**
 * The keys of a grading form: digits go to its points if it has no rubric, "+" to its last text, and Enter saves.
 * Ctrl+Enter also saves from a text, and only goes on with Shift.
 */
export function useGradeKeys(form: RefObject<HTMLElement | null>, onSave: (goesOn: boolean) => void): void {
  const all = (selector: string) => [...(form.current?.querySelectorAll<HTMLElement>(selector) ?? [])];
  useShortcut("+", () => all(".editor :is([contenteditable], textarea)").at(-1)?.focus());
  useKeys((event) => {
    const [points] = all("[inputmode=decimal]");
    if (digitOf(event) !== null && all(".rubric-level").length === 0 && points instanceof HTMLInputElement) {
      points.focus();
      points.select();
    }
    if (event.key !== "Enter") return;
    const isInForm = event.target instanceof Node && form.current?.contains(event.target) === true;
    const isPlain = isShortcut(event) && !isIn(event, "a, button, summary, [role=button], .criterion-points");
    const isFromText = isInForm && (event.ctrlKey || event.metaKey);
    // A key that is held down must not save one paper after the other.
    if (event.repeat && isInForm && !isIn(event, textFields)) event.preventDefault();
    if (event.repeat || !(isPlain || isFromText)) return;
    event.preventDefault();
    event.stopPropagation();
    onSave(isPlain || event.shiftKey);
  });
}

/** Alt+Page Up and Alt+Page Down. Null where there is nothing to go to. */
export function usePagingKeys(previous: (() => void) | null, next: (() => void) | null): void {
  useKeys((event) => {
    const step = event.altKey && { PageUp: previous, PageDown: next }[event.key];
    if (!step) return;
    event.preventDefault();
    step();
  });
}
