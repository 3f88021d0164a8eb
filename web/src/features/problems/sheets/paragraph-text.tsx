/** What a model wrote for some lines of a sheet. The instructor can correct it. */

import { useState } from "react";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import type { SheetText } from "./marks.ts";

interface ParagraphTextProps {
  readonly paragraph: SheetText;
  readonly onChange: (paragraph: SheetText) => void;
}

export function ParagraphText({ paragraph, onChange }: ParagraphTextProps) {
  const [isEditing, setEditing] = useState(false);
  return (
    <div className="sheet-text">
      <div className="stack-tight grow" dir="auto">
        <Markdown source={paragraph.markdown} />
        {isEditing && (
          <>
            <TextField
              label={text("sheet.text")}
              hint={text("sheet.textHint")}
              rows={4}
              autoFocus
              isRequired
              maxLength={limitOf("problems.saveSheet", "corrections.markdown")}
              isKept={false}
              value={paragraph.markdown}
              onChange={(markdown) => onChange({ ...paragraph, markdown })}
            />
            <div>
              <Button onPress={() => setEditing(false)}>{text("sheet.done")}</Button>
            </div>
          </>
        )}
      </div>
      <IconButton icon="edit" label={text("sheet.correctText")} onPress={() => setEditing(!isEditing)} />
    </div>
  );
}
