/** A place in the item being edited, so that a field needs only one prop to read and change it. */
import { createContext } from "react";
import type { FieldProblem } from "../../../client/client.ts";
import type { ItemImage, KeyReadings } from "../item-types.ts";

export interface Slot<Value> {
  readonly value: Value;
  readonly set: (value: Value) => void;
  /** As the server names it in problems: `content.options.0.text`. */
  readonly path: string;
}

/** One field of an object. */
export function field<Value, Name extends keyof Value & string>(
  { value, set, path }: Slot<Value>,
  name: Name,
): Slot<Value[Name]> {
  return {
    value: value[name],
    set: (next) => set({ ...value, [name]: next }),
    path: path === "" ? name : `${path}.${name}`,
  };
}

/** Each entry of a list. */
export function entries<Value>({ value, set, path }: Slot<Value[]>): Slot<Value>[] {
  return value.map((each, at) => ({
    value: each,
    set: (next) => set(value.with(at, next)),
    path: `${path}.${at}`,
  }));
}

/** What any field of the editor may need. */
export const EditorContext = createContext<{
  readonly courseId: string;
  readonly images: readonly ItemImage[];
  readonly problems: readonly FieldProblem[];
  readonly readings: KeyReadings | null;
}>({ courseId: "", images: [], problems: [], readings: null });
