/** The field's Markdown in a text area, for people who prefer it. */
import { useEffect, useImperativeHandle, useRef } from "react";
import { Button } from "../../ui/button.tsx";
import { text } from "../../ui/text.ts";
import type { SurfaceProps } from "./surface.ts";

/** The text before, in and after the selection of a text area. */
export function splitAtSelection(area: HTMLTextAreaElement | null): readonly [string, string, string] {
  const { value = "", selectionStart: from = 0, selectionEnd: to = 0 } = area ?? {};
  // A double click can also select the space after a word.
  const inside = value.slice(from, to).trimEnd();
  return [value.slice(0, from), inside, value.slice(from + inside.length)];
}

export function SourceArea({ ref, value, onChange, aria, isReadOnly, autoFocus, onSwitch }: SurfaceProps) {
  const area = useRef<HTMLTextAreaElement>(null);
  useImperativeHandle(ref, () => ({
    focus: () => area.current?.focus(),
    selection: () => splitAtSelection(area.current),
  }));
  useEffect(() => {
    if (autoFocus) area.current?.focus();
  }, [autoFocus]);
  return (
    <>
      <textarea
        {...aria}
        ref={area}
        className="editor-text"
        dir="auto"
        value={value}
        readOnly={isReadOnly}
        onChange={({ target }) => onChange(target.value)}
      />
      <div className="editor-toolbar">
        <span className="faint grow">{text("editor.markdownHint")}</span>
        <Button look="quiet" onPress={onSwitch}>
          {text("editor.visual")}
        </Button>
      </div>
    </>
  );
}
