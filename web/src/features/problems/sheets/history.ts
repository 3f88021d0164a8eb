/** Undo and Redo in the editor of a sheet. */

export interface History<State> {
  /** The state after each change. The last one is shown. */
  readonly done: readonly State[];
  /** The last one comes back first. */
  readonly undone: readonly State[];
}

export type Direction = "undo" | "redo";

/** One step back or forward, if there is one. */
export function stepped<State>({ done, undone }: History<State>, direction: Direction): History<State> {
  return direction === "undo"
    ? { done: done.slice(0, -1), undone: [...undone, ...done.slice(-1)] }
    : { done: [...done, ...undone.slice(-1)], undone: undone.slice(0, -1) };
}

type Keys = Pick<KeyboardEvent, "key" | "code" | "ctrlKey" | "metaKey" | "shiftKey" | "altKey">;

/** Null for other keys. On a keyboard without Latin letters, the key's place decides. */
export function directionOf({ key, code, ctrlKey, metaKey, shiftKey, altKey }: Keys): Direction | null {
  if (!(ctrlKey || metaKey) || altKey) return null;
  const name = /^[ -~]$/.test(key) ? `Key${key.toUpperCase()}` : code;
  if (name === "KeyZ") return shiftKey ? "redo" : "undo";
  return name === "KeyY" && ctrlKey ? "redo" : null;
}
