/** What instructors can do with the items that they have selected. */
import { useState } from "react";
import { Button, IconButton } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import type { ContentsEditor } from "./contents-editor.ts";
import type { ContentsItem } from "./contents-order.ts";
import "../messages.ts";

interface SelectionBarProps {
  readonly editor: ContentsEditor;
  readonly selected: readonly ContentsItem[];
  /** Selects the rest of the modules that have a selected item. Null if there is none left. */
  readonly onSelectAll: (() => void) | null;
  readonly onClear: () => void;
}

export function SelectionBar({ editor, selected, onSelectAll, onClear }: SelectionBarProps) {
  const [running, setRunning] = useState<string | null>(null);
  const ids = selected.map(({ id }) => id);
  const button = (label: string, run: () => Promise<void>) => (
    <Button
      look="quiet"
      isPending={running === label}
      isDisabled={running !== null && running !== label}
      onPress={() => {
        setRunning(label);
        void run().finally(() => setRunning(null));
      }}
    >
      {label}
    </Button>
  );
  return (
    <section className="contents-selection" aria-label={text("selection.label")}>
      <IconButton icon="close" label={text("selection.clear")} onPress={onClear} />
      <strong className="number" role="status">
        {text("selection.count", { count: ids.length })}
      </strong>
      {onSelectAll !== null && (
        <Button look="link" onPress={onSelectAll}>
          {text("selection.all")}
        </Button>
      )}
      <div className="contents-tools">
        {selected.some(({ isPublished }) => !isPublished) &&
          button(text("materials.publish"), () => editor.publish(ids, true))}
        {selected.some(({ isPublished }) => isPublished) &&
          button(text("materials.unpublish"), () => editor.publish(ids, false))}
        {button(text("materials.moveTo"), async () => editor.open({ about: "move", ids }))}
        {button(text("remove"), () => editor.remove(ids))}
      </div>
    </section>
  );
}
