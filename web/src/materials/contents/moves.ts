/** What the rows of the contents share: where an item can move, and which dialog is open. */
import type { Material } from "../../contract.ts";
import type { MenuAction } from "../../ui/menu.tsx";
import type { text as textOf } from "../../ui/text.ts";
import "../messages.ts";

export interface OpenDialog {
  readonly about: "edit" | "release" | "history" | "captions";
  readonly material: Material;
}

/** Undefined if the item can't move that way. */
export interface Moves {
  readonly up: (() => void) | undefined;
  readonly down: (() => void) | undefined;
  readonly into: readonly { readonly id: string; readonly title: string; readonly run: () => void }[];
}

export function moveActions({ up, down, into }: Moves, text: typeof textOf): MenuAction[] {
  return [
    ...(up ? [{ id: "up", label: text("materials.moveUp"), run: up }] : []),
    ...(down ? [{ id: "down", label: text("materials.moveDown"), run: down }] : []),
    ...into.map(({ id, title, run }) => ({
      id: `into ${id}`,
      label: text("materials.moveInto", { module: title }),
      run,
    })),
  ];
}
