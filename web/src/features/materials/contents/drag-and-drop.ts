/** Drags items and files into modules with a pointer. The keyboard uses the handle of a row (`editable-row.tsx`). */
import { type RefObject, useState } from "react";
import { useDrag } from "react-aria-components/useDrag";
import { useDrop } from "react-aria-components/useDrop";
import type { UploadQueue } from "../../../shared/files/upload-queue.ts";
import { droppedFiles, hiddenPartOf } from "../folder/picked-files.ts";
import { byPath } from "../folder/propose-modules.ts";
import type { ContentsEditor } from "./contents-editor.ts";
import type { Position } from "./contents-order.ts";

/** Its data is a list of ids with spaces between them. */
const itemsType = "application/x-lyceum-items";

export function useItemDrag(editor: ContentsEditor, id: string) {
  return useDrag({
    // Turns off React Aria's keys. Its Tab key visits the rows in the order in which they were first drawn.
    hasDragButton: true,
    getItems: () => [{ [itemsType]: editor.draggedWith(id).join(" ") }],
    getAllowedDropOperations: () => ["move"],
  });
}

export const handleIdOf = (id: string) => `move-${id}`;

/** A row that has moved may be a new element, so the focus has to follow it. */
export function focusMovedRow(id: string): void {
  // The first frame draws the row.
  requestAnimationFrame(() =>
    requestAnimationFrame(() => {
      const handle = document.getElementById(handleIdOf(id));
      if (!handle?.closest("li")?.contains(document.activeElement)) handle?.focus();
    }),
  );
}

type Half = "upper" | "lower";

interface DropOptions {
  readonly editor: ContentsEditor;
  /** Gets dropped files. */
  readonly queue: UploadQueue;
  /** Where items go if they are dropped on this half of the element. */
  readonly positionAt: (half: Half) => Position;
}

/** The props of a drop target. `data-drop` says what is over it: `files`, or the half that items are over. */
export function useDropTarget(
  ref: RefObject<HTMLElement | null>,
  { editor, queue, positionAt }: DropOptions,
) {
  const [half, setHalf] = useState<Half>("upper");
  const [isItems, setItems] = useState(true);
  const halfAt = (y: number): Half => (y > (ref.current?.offsetHeight ?? 0) / 2 ? "lower" : "upper");
  const { dropProps, isDropTarget } = useDrop({
    ref,
    getDropOperation: (types) => (types.has(itemsType) ? "move" : "copy"),
    getDropOperationForPoint(types, _allowed, _x, y) {
      setItems(types.has(itemsType));
      setHalf(halfAt(y));
      return types.has(itemsType) ? "move" : "copy";
    },
    async onDrop({ items, y }) {
      const [first] = items;
      if (first?.kind !== "text" || !first.types.has(itemsType)) {
        const files = (await droppedFiles(items))
          .filter(({ path }) => path.length === 1 || !hiddenPartOf(path))
          .sort((one, other) => byPath(one.path, other.path));
        return queue.add(files.map(({ file }) => file));
      }
      const ids = (await first.getText(itemsType)).split(" ");
      await editor.move(ids, positionAt(halfAt(y)));
    },
  });
  return { ...dropProps, "data-drop": isDropTarget ? (isItems ? half : "files") : undefined };
}
