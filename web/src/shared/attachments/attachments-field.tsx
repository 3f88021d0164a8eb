/** Files that people add while they write a text. They're kept with the form's draft until it's sent. */
import { useRef } from "react";
import { useKeptState } from "../../ui/forms/draft.tsx";
import { text } from "../../ui/text.ts";
import { useUploads } from "../files/upload-queue.ts";
import { type Attached, AttachmentList } from "./attachment-list.tsx";
import { UploadField } from "./upload-field.tsx";
import "./attachments.css";
import "./messages.ts";

interface Attachment extends Attached {
  readonly attachmentId: string;
}

const filesMax = 5;

/** The files of the form `draft`, starting with `begun`. `add` runs the command for an upload. */
export function useFiles(
  draft: string,
  add: (uploadId: string, key: string) => Promise<Attachment>,
  begun: readonly Attachment[] = [],
) {
  const [added, keepAdded] = useKeptState({
    name: draft,
    field: "files",
    initial: begun,
    parse: (kept) => (Array.isArray(kept) && kept.every(isAttachment) ? kept : null),
  });
  // Several files can arrive before the next render.
  const latest = useRef(added);
  latest.current = added;
  function setAdded(change: (before: readonly Attachment[]) => readonly Attachment[]) {
    latest.current = change(latest.current);
    keepAdded(latest.current);
  }
  const uploads = useUploads(async (uploadId, _file, key) => {
    const attachment = await add(uploadId, key);
    setAdded((before) => [...before, attachment]);
  });
  const forget = () => {
    setAdded(() => []);
    for (const { id } of uploads.items) uploads.queue.dismiss(id);
  };
  const remove = async ({ attachmentId }: Attachment) =>
    setAdded((before) => before.filter((each) => each.attachmentId !== attachmentId));
  return {
    added,
    uploads,
    remove,
    forget,
    isBusy: uploads.pending > 0,
    ids: added.map(({ attachmentId }) => attachmentId),
  };
}

function isAttachment(kept: unknown): kept is Attachment {
  const { attachmentId, file } = (kept ?? {}) as Partial<Attachment>;
  return typeof attachmentId === "string" && typeof file?.fileName === "string";
}

export function AttachmentsField({ of }: { readonly of: ReturnType<typeof useFiles> }) {
  const { added, uploads, remove } = of;
  return (
    <details className="attach">
      <summary>
        {added.length === 0 ? text("attach.title") : text("attach.count", { count: added.length })}
      </summary>
      <div className="stack">
        <UploadField
          uploads={uploads}
          label={text("attach.drop")}
          hint={text("attach.hint")}
          room={added.length < filesMax ? Infinity : 0}
        />
        <AttachmentList items={added} keyOf={({ attachmentId }) => attachmentId} onRemove={remove} />
      </div>
    </details>
  );
}
