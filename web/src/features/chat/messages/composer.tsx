/** Where people write a message, reply to one, or edit their own. */
import { type KeyboardEvent, type SyntheticEvent, useEffect, useRef, useState } from "react";
import { FileTrigger } from "react-aria-components/FileTrigger";
import { command } from "../../../client/client.ts";
import type { ChatMessage } from "../../../client/contract.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { AttachmentList } from "../../../shared/attachments/attachment-list.tsx";
import { useFiles } from "../../../shared/attachments/attachments-field.tsx";
import { UploadList } from "../../../shared/files/upload-list.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { keptText, useKeptState } from "../../../ui/forms/draft.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { Icon } from "../../../ui/icon.tsx";
import { hasKeyboard } from "../../../ui/media.ts";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import type { RoomDetails } from "../chat-room.tsx";
import { authorName } from "./message.tsx";
import type { UnsentMessages } from "./unsent-messages.ts";
import { useMentions } from "./use-mentions.tsx";

const textLengthMax = limitOf("chat.postMessage", "text");
const filesMax = 5;

/** What the text in the field is for, if it isn't a plain new message. */
export interface Intent {
  readonly to: "reply" | "edit";
  readonly message: ChatMessage;
}

export interface ComposerProps {
  readonly room: RoomDetails["room"];
  readonly outbox: UnsentMessages;
  readonly intent: Intent | null;
  readonly onIntent: (intent: Intent | null) => void;
  readonly onTyping?: ((isTyping: boolean) => void) | undefined;
}

export function Composer({ room, outbox, intent, onIntent, onTyping }: ComposerProps) {
  const { roomId, courseId } = room;
  const draft = `chat-message:${roomId}`;
  const field = useRef<HTMLTextAreaElement>(null);
  const newText = useKeptState({
    name: draft,
    field: "text",
    initial: "",
    parse: keptText,
  });
  // An edit has its own text, so that a message that was begun is still there afterward.
  const editedText = useState("");
  const edited = intent?.to === "edit" ? intent.message : null;
  const [typed, setTyped] = edited === null ? newText : editedText;
  const files = useFiles(draft, (uploadId, key) => command("chat.addChatFile", { courseId, uploadId }, key));
  const mentions = useMentions({ room, field, typed, setTyped });
  const [, setEditedText] = editedText;
  useEffect(() => {
    if (intent === null) return;
    setEditedText(intent.message.text);
    // The menu that was just closed gives the focus back to its button first.
    const frame = requestAnimationFrame(() => requestAnimationFrame(() => field.current?.focus()));
    return () => cancelAnimationFrame(frame);
  }, [intent, setEditedText]);

  const message = typed.trim();
  const isTooLong = message.length > textLengthMax;
  const hasContent = message !== "" || (edited === null && files.added.length > 0);
  const isReady = hasContent && !isTooLong && !files.isBusy;

  function submit() {
    if (!isReady) return;
    field.current?.focus();
    onTyping?.(false);
    if (edited !== null) {
      command("chat.editMessage", { roomId, messageId: edited.messageId, text: message }).then(
        () => onIntent(null),
        (error: unknown) => toast(reasonOf(error)),
      );
      return;
    }
    const reply = intent === null ? {} : { replyToSeq: intent.message.seq };
    outbox.send({
      roomId,
      text: message,
      mentionIds: mentions.idsIn(message),
      attachmentIds: files.ids,
      ...reply,
    });
    setTyped("");
    files.forget();
    forgetDraft(draft);
    onIntent(null);
  }
  function onKeyDown(event: KeyboardEvent) {
    if (mentions.onKeyDown(event)) event.preventDefault();
    else if (event.key === "Escape") onIntent(null);
    else if (event.key === "Enter" && !event.shiftKey && hasKeyboard()) {
      event.preventDefault();
      submit();
    }
  }
  const roomForFiles = edited === null ? filesMax - files.added.length - files.uploads.pending : 0;
  function attach(chosen: FileList | null, event?: SyntheticEvent) {
    if (chosen === null || chosen.length === 0) return;
    event?.preventDefault();
    files.uploads.queue.add([...chosen].slice(0, roomForFiles));
  }

  return (
    <div className="composer">
      {mentions.list}
      {intent !== null && (
        <div className="composer-intent">
          <Icon name={intent.to} />
          <span className="grow">
            {edited
              ? text("messages.editing")
              : text("messages.replyingTo", { name: authorName(intent.message) })}
          </span>
          <IconButton icon="close" label={text("cancel")} onPress={() => onIntent(null)} />
        </div>
      )}
      <UploadList queue={files.uploads.queue} items={files.uploads.items} showsDone={false} />
      <AttachmentList
        items={files.added}
        keyOf={({ attachmentId }) => attachmentId}
        onRemove={files.remove}
      />
      <div className="composer-box">
        <FileTrigger allowsMultiple onSelect={attach}>
          <IconButton icon="attach" label={text("messages.attach")} isDisabled={roomForFiles <= 0} />
        </FileTrigger>
        <textarea
          ref={field}
          name="text"
          rows={1}
          dir="auto"
          aria-label={text("messages.field")}
          aria-invalid={isTooLong}
          placeholder={text("messages.placeholder")}
          value={typed}
          {...mentions.fieldProps}
          onChange={({ target }) => {
            setTyped(target.value);
            mentions.onInput(target.selectionStart);
            onTyping?.(target.value !== "");
          }}
          onBlur={mentions.close}
          onKeyDown={onKeyDown}
          onDrop={(event) => attach(event.dataTransfer.files, event)}
          onPaste={(event) => {
            if (!event.clipboardData.types.includes("text/plain")) attach(event.clipboardData.files, event);
          }}
        />
        <IconButton
          look={isReady ? "primary" : "quiet"}
          icon={edited ? "check" : "send"}
          label={text(edited ? "messages.saveEdit" : "messages.send")}
          isDisabled={!isReady}
          onPress={submit}
        />
      </div>
      {isTooLong && (
        <p className="field-error" role="alert">
          {text("messages.tooLong", { max: textLengthMax })}
        </p>
      )}
    </div>
  );
}
