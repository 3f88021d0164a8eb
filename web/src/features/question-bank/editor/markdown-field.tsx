/** The fields for a question's texts. Images can be pasted into both. */
import { type Ref, useId, useRef, useState } from "react";
import { ImageDialog } from "../../../shared/editor/image-dialog.tsx";
import { writeImage } from "../../../shared/editor/markdown/write-image.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { splitAtSelection } from "../../../shared/editor/source-area.tsx";
import type { SurfaceHandle } from "../../../shared/editor/surface.ts";
import { IconButton } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { useItemImages } from "./item-images.ts";
import type { Slot } from "./slot.ts";
import { useProblem } from "./slot-fields.tsx";
import "../bank/messages.ts";

interface FieldProps {
  readonly label: string;
  readonly slot: Slot<string>;
}

interface MarkdownFieldProps extends FieldProps {
  readonly isTall?: boolean;
  readonly autoFocus?: boolean;
  readonly ref?: Ref<SurfaceHandle>;
}

/** For the question itself, feedback and hints. */
export function MarkdownField({ slot, isTall = false, ...field }: MarkdownFieldProps) {
  return (
    <RichTextField
      {...field}
      value={slot.value}
      onChange={slot.set}
      rows={isTall ? 4 : 1}
      marksOptional={false}
      error={useProblem(slot.path).problem}
      images={useItemImages()}
    />
  );
}

/** For options and other short texts, which are shown as typed. It grows with its text. */
export function ShortTextField({ label, slot }: FieldProps) {
  const id = useId();
  const area = useRef<HTMLTextAreaElement>(null);
  const images = useItemImages();
  const [adding, setAdding] = useState<{ readonly file?: File | undefined } | null>(null);
  const { marks, message } = useProblem(slot.path);

  function insert({ address, alt }: Readonly<Record<"address" | "alt", string>>) {
    const [before, inside, after] = splitAtSelection(area.current);
    slot.set(before + inside + writeImage(address, alt) + after);
  }

  return (
    <div className="field bank-short-text">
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
              setAdding({ file: clipboardData.files[0] });
          }}
          {...marks}
        />
        <IconButton icon="attach" label={text("bank.imageFor", { label })} onPress={() => setAdding({})} />
      </div>
      {message}
      {adding && (
        <ImageDialog store={images} file={adding.file} onSave={insert} onClose={() => setAdding(null)} />
      )}
    </div>
  );
}
