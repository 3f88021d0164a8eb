/** A form that runs one command, and keeps what people type until it's sent. */

import { isRefusal } from "../../client/client.ts";
import { draftOf, forgetDraft, keepField, sentKeyField } from "../../client/drafts.ts";
import { useEditing } from "../../client/live/editing.ts";
import { Draft, hasDraft } from "./draft.tsx";
import { besideFields } from "./field-errors.ts";
import { PlainForm, type PlainFormProps } from "./plain-form.tsx";

/** Return this from `onSubmit` to keep the draft, if people must decide something first. */
export const notSent = Symbol("not sent");

export interface FormProps extends PlainFormProps {
  /** The name of the draft: the kind of form and the ids it's about. Null only for secrets and confirmations. */
  readonly draft: string | null;
  /** The version being edited. */
  readonly version?: number | undefined;
}

export function Form({ draft, version, onSubmit, children }: FormProps) {
  useEditing(version !== undefined);
  async function send(fields: Readonly<Record<string, string>>, newKey: string) {
    // A draft that is restored after a lost answer must not be posted again.
    const key = String((draft && draftOf(draft)[sentKeyField]) ?? newKey);
    const keepKey = (kept?: string) => draft && hasDraft(draft) && keepField(draft, sentKeyField, kept);
    keepKey(key);
    const outcome = await onSubmit(fields, key).catch((error: unknown) => {
      if (isRefusal(error)) keepKey();
      throw besideFields(error, Object.keys(fields));
    });
    if (outcome === notSent) keepKey();
    else if (draft !== null) forgetDraft(draft);
  }
  return (
    <PlainForm onSubmit={send}>
      {(state) => (
        <Draft name={draft} version={version}>
          {children(state)}
        </Draft>
      )}
    </PlainForm>
  );
}
