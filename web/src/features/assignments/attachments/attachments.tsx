/** The files that come with the instructions. Instructors can add, replace and remove them. */

import { FileTrigger } from "react-aria-components/FileTrigger";
import { command, read } from "../../../client/client.ts";
import type { Assignment } from "../../../client/contract.ts";
import { refresh, useCommand } from "../../../client/data.ts";
import { AttachmentList } from "../../../shared/attachments/attachment-list.tsx";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { UploadList } from "../../../shared/files/upload-list.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { Button } from "../../../ui/button.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

type Attachment = Assignment["attachments"][number];
export const attachmentsMax = 20;

export interface AttachmentsProps {
  readonly assignment: Assignment;
  readonly mayChange: boolean;
}

export function Attachments({ assignment, mayChange }: AttachmentsProps) {
  const { attachments } = assignment;
  const remove = useCommand("assignments.removeAssignmentAttachment");
  const restore = useCommand("assignments.removeAssignmentAttachment");
  async function takeAway({ attachmentId, version, file }: Attachment) {
    await remove.run({ attachmentId, version });
    const undo = () => void restore.run({ attachmentId, version, restore: true }).catch(() => undefined);
    toast(text("attachments.removed", { file: file.fileName }), undo);
  }
  if (attachments.length === 0 && !mayChange) return null;
  return (
    <section className="stack-tight" aria-labelledby="attachments">
      <p id="attachments" className="field-label">
        {text("attachments.title")}
      </p>
      <ErrorNotice error={restore.error} />
      <AttachmentList
        items={attachments}
        keyOf={({ attachmentId }) => attachmentId}
        linkOf={({ attachmentId }) => read("assignments.downloadAssignmentAttachment", { attachmentId })}
        noteOf={({ version }) => (version > 1 ? text("attachments.version", { version }) : null)}
        actionsOf={(attachment) => mayChange && <Replace attachment={attachment} />}
        onRemove={mayChange ? takeAway : undefined}
      />
      {mayChange && <AddAttachments assignment={assignment} />}
    </section>
  );
}

function AddAttachments({ assignment: { assignmentId, attachments } }: { readonly assignment: Assignment }) {
  const uploads = useUploads(async (uploadId, _file, key) => {
    await command("assignments.addAssignmentAttachment", { assignmentId, uploadId }, key);
    await refresh();
  });
  return (
    <UploadField
      uploads={uploads}
      label={text("attachments.drop")}
      hint={text("attachments.hint")}
      room={attachmentsMax - attachments.length}
    />
  );
}

function Replace({ attachment }: { readonly attachment: Attachment }) {
  const { attachmentId, version, file } = attachment;
  const { queue, items } = useUploads(async (uploadId, _file, key) => {
    await command("assignments.replaceAssignmentAttachment", { attachmentId, version, uploadId }, key);
    await refresh();
  });
  return (
    <>
      <UploadList queue={queue} items={items.filter(({ state }) => state !== "done")} />
      <FileTrigger onSelect={(files) => files && queue.add([...files])}>
        <Button aria-label={text("attachments.replaceFile", { file: file.fileName })}>
          {text("attachments.replace")}
        </Button>
      </FileTrigger>
    </>
  );
}
