/** Lets people edit their own question or answer in place. */

import { type ReactNode, useState } from "react";
import { RichTextField } from "../../shared/editor/rich-text-field.tsx";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

export interface EditTextProps {
  /** The id of the question or answer. */
  readonly id: string;
  readonly version: number;
  /** Absent for answers. */
  readonly title?: string;
  readonly body: string;
  readonly onSave: (
    changed: { readonly version: number; readonly title?: string; readonly body: string },
    key: string,
    fields: Readonly<Record<string, string>>,
  ) => Promise<unknown>;
  readonly onClose: () => void;
  /** More fields. */
  readonly children?: ReactNode;
}

export function EditText({ id, version: opened, title, body, onSave, onClose, children }: EditTextProps) {
  // With the version that people saw, the server refuses to overwrite newer changes.
  const [version] = useState(opened);
  const [newTitle, setTitle] = useState(title ?? "");
  const [newBody, setBody] = useState(body);
  async function save(fields: Readonly<Record<string, string>>, key: string) {
    await onSave(
      { version, body: newBody, ...(title === undefined ? {} : { title: newTitle }) },
      key,
      fields,
    );
    onClose();
  }
  return (
    <Form draft={`edit:${id}`} version={version} onSubmit={save}>
      {({ isPending }) => (
        <>
          {title !== undefined && (
            <TextField
              label={text("title")}
              name="title"
              value={newTitle}
              onChange={setTitle}
              maxLength={200}
              isRequired
            />
          )}
          <RichTextField
            label={text("edit.body")}
            hint={text("edit.hint")}
            name="body"
            value={newBody}
            onChange={setBody}
            rows={6}
            maxLength={10_000}
            isRequired
          />
          {children}
          <div className="row">
            <Button type="submit" look="primary" isPending={isPending}>
              {text("save")}
            </Button>
            <Button look="quiet" onPress={onClose}>
              {text("cancel")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}
