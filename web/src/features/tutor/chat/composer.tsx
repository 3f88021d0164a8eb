/** Where people write their question, with a file or the text that they selected. */

import { type KeyboardEvent, type SyntheticEvent, useEffect, useRef, useState } from "react";
import { FileTrigger } from "react-aria-components/FileTrigger";
import { command } from "../../../client/client.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { useFiles } from "../../../shared/attachments/attachments-field.tsx";
import { UploadList } from "../../../shared/files/upload-list.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { keptText, useKeptState } from "../../../ui/forms/draft.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { Icon } from "../../../ui/icon.tsx";
import { hasKeyboard } from "../../../ui/media.ts";
import { text } from "../../../ui/text.ts";
import type { Opening } from "./opening.ts";
import type { Question } from "./session.ts";
import { shrinkPhoto } from "./shrink-photo.ts";

const questionLengthMax = limitOf("tutor.askLlm", "question");

export interface ComposerProps {
  readonly courseId: string;
  readonly opening: Opening | null;
  readonly isRunning: boolean;
  readonly onAsk: (question: Question) => void;
  readonly onStop: () => void;
}

export function Composer({ courseId, opening, isRunning, onAsk, onStop }: ComposerProps) {
  const draft = `tutor:${courseId}`;
  const field = useRef<HTMLTextAreaElement>(null);
  const photo = useRef<File | null>(null);
  const [typed, setTyped] = useKeptState({
    name: draft,
    field: "question",
    initial: "",
    parse: keptText,
  });
  const [selection, setSelection] = useState("");
  const files = useFiles(draft, (uploadId, key) => command("tutor.attachFile", { courseId, uploadId }, key));
  const attachment = files.added.at(-1) ?? null;
  useEffect(() => {
    if (opening === null) return;
    setSelection(opening.selection);
    field.current?.focus();
  }, [opening]);

  const suggested = selection !== "" || attachment !== null ? text("chat.explain") : "";
  const question = typed.trim() || suggested;
  const isTooLong = question.length > questionLengthMax;
  const isReady = question !== "" && !isTooLong && !files.isBusy && !isRunning;

  /** For buttons that disappear or are disabled once they're pressed. */
  const thenType = (act: () => void) => () => {
    act();
    if (hasKeyboard()) field.current?.focus();
  };
  function send() {
    if (!isReady) return;
    const photoUrl = attachment && photo.current ? URL.createObjectURL(photo.current) : undefined;
    onAsk({ question, selection, attachment: attachment && { ...attachment, photoUrl } });
    setTyped("");
    setSelection("");
    files.forget();
    forgetDraft(draft);
  }
  function onKeyDown(event: KeyboardEvent) {
    // Phones have no Shift+Enter.
    if (event.key !== "Enter" || event.shiftKey || !hasKeyboard()) return;
    event.preventDefault();
    send();
  }
  function attach(chosen: FileList | null, event?: SyntheticEvent) {
    const file = chosen?.[0];
    if (file === undefined) return;
    event?.preventDefault();
    files.forget();
    photo.current = ["image/png", "image/jpeg"].includes(file.type) ? file : null;
    void shrinkPhoto(file).then((small) => files.uploads.queue.add([small]));
  }

  return (
    <>
      <UploadList
        queue={files.uploads.queue}
        items={files.uploads.items.filter(({ state }) => state !== "done")}
      />
      <div className="composer-box">
        {selection !== "" && (
          <div className="chat-added">
            <q className="chat-selection grow">{selection}</q>
            <IconButton
              icon="close"
              label={text("chat.removeSelection")}
              onPress={thenType(() => setSelection(""))}
            />
          </div>
        )}
        {attachment !== null && (
          <div className="chat-added">
            <Icon name="file" />
            <span className="grow">{attachment.file.fileName}</span>
            <IconButton
              icon="close"
              label={text("attach.remove", { file: attachment.file.fileName })}
              onPress={thenType(files.forget)}
            />
          </div>
        )}
        <FileTrigger onSelect={attach}>
          <IconButton icon="attach" label={text("chat.attach")} />
        </FileTrigger>
        <textarea
          ref={field}
          name="question"
          rows={1}
          dir="auto"
          aria-label={text("chat.question")}
          aria-invalid={isTooLong}
          placeholder={suggested || text("chat.placeholder")}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
          onKeyDown={onKeyDown}
          onDrop={(event) => attach(event.dataTransfer.files, event)}
          // Office programs copy text together with a picture of it.
          onPaste={(event) =>
            event.clipboardData.types.includes("text/plain") || attach(event.clipboardData.files, event)
          }
        />
        <IconButton
          look="primary"
          icon={isRunning ? "stop" : "send"}
          label={text(isRunning ? "chat.stop" : "chat.send")}
          isDisabled={!isRunning && !isReady}
          onPress={thenType(isRunning ? onStop : send)}
        />
      </div>
      {isTooLong && (
        <p className="field-error" role="alert">
          {text("chat.tooLong", { max: questionLengthMax })}
        </p>
      )}
    </>
  );
}
