/** A Markdown field that grows with its text. Images can be pasted into it. */
import { type ReactNode, useId, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { Button, IconButton } from "../../ui/button.tsx";
import { useText } from "../../ui/text.ts";
import { ImageDialog } from "./add-item-image.tsx";
import type { Slot } from "./slot.ts";
import { useProblem } from "./slot-fields.tsx";
import "../bank/messages.ts";

export interface MarkdownFieldProps {
  readonly label: string;
  readonly slot: Slot<string>;
  readonly isTall?: boolean;
  /** More buttons. They can ask for the text before, in and after the selection. */
  readonly tools?: (selection: () => readonly [string, string, string]) => ReactNode;
}

const marksOf = { bold: "**", code: "`", math: "$" } as const;

export function MarkdownField({ label, slot, isTall = false, tools }: MarkdownFieldProps) {
  const text = useText();
  const id = useId();
  const area = useRef<HTMLTextAreaElement>(null);
  const [adding, setAdding] = useState<readonly File[] | null>(null);
  const { marks, message } = useProblem(slot.path);

  function selection() {
    const { selectionStart: from = 0, selectionEnd: end = 0 } = area.current ?? {};
    // A double click can also select the space after a word.
    const inside = slot.value.slice(from, end).trimEnd();
    return [slot.value.slice(0, from), inside, slot.value.slice(from + inside.length)] as const;
  }

  function wrap(inline: string) {
    const [before, inside, after] = selection();
    const mark = inline === "`" && inside.includes("\n") ? "\n```\n" : inline;
    flushSync(() => slot.set(before + mark + inside + mark + after));
    area.current?.focus();
    area.current?.setSelectionRange((before + mark).length, (before + mark + inside).length);
  }

  function insert(image: string) {
    const [before, inside, after] = selection();
    slot.set(before + inside + image + after);
  }

  return (
    <div className="field bank-markdown" data-tall={isTall || undefined}>
      <label className="field-label" htmlFor={id}>
        {label}
      </label>
      <div>
        <textarea
          id={id}
          ref={area}
          className="input"
          dir="auto"
          rows={Math.min(slot.value.split("\n").length, 12)}
          value={slot.value}
          onChange={({ target }) => slot.set(target.value)}
          onPaste={({ clipboardData }) => {
            // Word also puts a picture of copied text on the clipboard.
            if (clipboardData.files.length > 0 && clipboardData.getData("text/plain") === "")
              setAdding([...clipboardData.files].slice(0, 1));
          }}
          {...marks}
        />
        <IconButton icon="attach" label={text("bank.imageFor", { label })} onPress={() => setAdding([])} />
      </div>
      {tools && (
        <div className="row">
          {(["bold", "code", "math"] as const).map((name) => (
            <Button key={name} look="quiet" onPress={() => wrap(marksOf[name])}>
              {text(`bank.mark.${name}`)}
            </Button>
          ))}
          {tools(selection)}
        </div>
      )}
      {message}
      {adding && <ImageDialog pasted={adding} onAdd={insert} onClose={() => setAdding(null)} />}
    </div>
  );
}
