/** Lets people edit their own question or answer in place. */

import { type ReactNode, useState } from "react";
import { RichTextField } from "../../shared/editor/rich-text-field.tsx";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import "./messages.ts";

export const editForm = formFor("forum.editThread", ["assignTo", "title", "body"]);

export interface EditTextProps {
  /** The id of the question or answer. */
  readonly id: string;
  readonly version: number;
  /** Absent for answers. */
  readonly title?: string;
  readonly body: string;
  readonly onSave: (
    changed: ValuesOf<typeof editForm> & { readonly version: number; readonly body: string },
    key: string,
  ) => Promise<unknown>;
  readonly onClose: () => void;
  /** More fields. */
  readonly children?: ReactNode;
}

export function EditText({ id, version: opened, title, body, onSave, onClose, children }: EditTextProps) {
  // With the version that people saw, the server refuses to overwrite newer changes.
  const [version] = useState(opened);
  async function save(fields: ValuesOf<typeof editForm>, key: string) {
    await onSave({ version, body, ...fields }, key);
    onClose();
  }
  return (
    <Form form={editForm} draft={`edit:${id}`} version={version} onSubmit={save}>
      {({ isPending }) => (
        <>
          {title !== undefined && (
            <TextField {...editForm.field("title")} label={text("title")} defaultValue={title} />
          )}
          <RichTextField
            {...editForm.field("body")}
            label={text("edit.body")}
            hint={text("edit.hint")}
            defaultValue={body}
            rows={6}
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
